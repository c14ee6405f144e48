package io.spike.rotator;

import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.config.ConfigException;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Opens the target that a rule names, if the controller's configuration allows that for the rule's secret. */
final class Targets {

  private final SpikeClient spike;
  private final PendingValues pendingValues;
  private final @Nullable Path file;
  private final Duration revokeDelay;

  /** @param file read for every attempt, so that a change needs no restart; null for no targets */
  Targets(SpikeClient spike, PendingValues pendingValues, @Nullable Path file, Duration revokeDelay) {
    this.spike = spike;
    this.pendingValues = pendingValues;
    this.file = file;
    this.revokeDelay = revokeDelay;
  }

  Target open(Rotation rotation) throws RotationException {
    if (rotation.rule().target().isEmpty()) {
      return Target.GENERATED;
    }
    TargetConfig config = find(rotation);
    Values admin = readAdmin(config.admin());
    return switch (config) {
      case TargetConfig.OfProgram program ->
        new ProgramTarget(new Program(program, rotation.path(), admin), rotation, revokeDelay);
      case TargetConfig.OfDatabase database ->
        new DatabaseTarget(DatabaseAccounts.of(database, rotation, load().values()), rotation,
            candidates(config, rotation, admin));
    };
  }

  /** Does not log in as a database's administrator, whose password may be out of date too. */
  Accounts accounts(Rotation rotation) throws RotationException {
    return rotation.rule().target().isEmpty() ? Accounts.NONE : switch (find(rotation)) {
      case TargetConfig.OfProgram program ->
        new ProgramAccounts(new Program(program, rotation.path(), readAdmin(program.admin())), rotation);
      case TargetConfig.OfDatabase database -> DatabaseAccounts.of(database, rotation, load().values());
    };
  }

  /** How long a test may take beyond what a database's does. */
  Duration programTimeout(Rotation rotation) {
    try {
      return find(rotation) instanceof TargetConfig.OfProgram program ? program.timeout() : Duration.ZERO;
    } catch (RotationException _) {
      // The test reports it.
      return Duration.ZERO;
    }
  }

  private TargetConfig find(Rotation rotation) throws RotationException {
    String name = rotation.rule().target();
    TargetConfig config = load().get(name);
    // One message for both, so that a rule's author does not learn of other tenants' targets.
    if (config == null || !config.paths().contains(rotation.path())) {
      throw new RotationException("the controller has no target '" + name
          + "' that lists this secret; check the name, or ask its operator to add it");
    }
    return config;
  }

  private Map<String, TargetConfig> load() throws RotationException {
    try {
      return file == null ? Map.of() : TargetsFile.read(file);
    } catch (ConfigException e) {
      LoggerFactory.getLogger(Targets.class).error("{}", e.getMessage());
      throw new RotationException("the controller's file of targets is invalid; its log has the cause");
    }
  }

  private Values readAdmin(String path) throws RotationException {
    if (path.isEmpty()) {
      return Values.NONE;
    }
    try (ReadJsonResponse admin = spike.readJson(path, 0)) {
      return Values.of(admin);
    } catch (SpikeException e) {
      throw new RotationException("cannot read the target's admin secret (" + e.code().wire()
          + "); check that it exists and that the controller may read it");
    }
  }

  /** After a crash in the rotation of the administrator's own password, the pending one may be the one that works. */
  private List<Values> candidates(TargetConfig config, Rotation rotation, Values admin) {
    Optional<PendingValues.Pending> pending = rotation.path().equals(config.admin())
        ? pendingValues.find(rotation)
        : Optional.empty();
    return pending.map(found -> List.of(admin, admin.with(found.next().byKey()))).orElse(List.of(admin));
  }
}
