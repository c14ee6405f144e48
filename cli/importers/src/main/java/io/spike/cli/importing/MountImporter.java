package io.spike.cli.importing;

import io.spike.api.ErrorCause;
import io.spike.api.MountType;
import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.api.secret.TransitPaths;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.kind.MountWarnings;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.importing.Provenance.Origin;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates mount aliases, so that Vault clients find each imported mount at its old path. Not thread-safe. */
final class MountImporter {
  private final ImportRun run;
  private final Map<String, StoredObject> existing = new TreeMap<>();
  private final Map<String, Values> wanted = new TreeMap<>();

  MountImporter(ImportRun run) throws CommandException {
    this.run = run;
    run.target().read(Kinds.MOUNT).forEach(alias -> existing.put(alias.values().text("name"), alias));
    for (VaultMount mount : run.scope().mounts()) {
      String folder = mount.targetPath("");
      Values alias = alias(mount.path()).with("folder", folder.isEmpty() ? "/" : folder);
      if (!folder.isEmpty() || !mount.versioned())
        wanted.put(mount.path(), mount.versioned() ? alias : alias.with("type", MountType.KV1.wire()));
    }
    run.scope().transitKeys().keySet().stream().filter(path -> !path.equals(TransitPaths.DEFAULT_MOUNT))
        .forEach(path -> wanted.put(path, alias(path).with("type", MountType.TRANSIT.wire())));
  }

  private Values alias(String path) {
    return new Values(Map.of("tenant", run.target().tenant(), "name", path));
  }

  /** Of the KV mounts that were imported earlier. */
  Set<String> existingFolders() {
    return existing.entrySet().stream().filter(alias -> alias.getKey().equals(alias.getValue().values().text("folder")))
        .map(Map.Entry::getKey).collect(Collectors.toSet());
  }

  void findDifferences() {
    existing.forEach((path, stored) -> {
      String content = contentOf(stored.values());
      Origin origin = run.provenance().originOf(item(path), content);
      boolean differs = run.scope().includesMount(path)
          ? !contentOf(wanted.getOrDefault(path, Values.NONE)).equals(content)
          : origin == Origin.UNCHANGED;
      if (differs)
        run.pruning().add(item(path),
            run.scope().includesMount(path)
                ? "it has another type or folder than the source's mount"
                : "the source no longer has this mount",
            origin, new Pruning.Change(Pruning.Kind.DATA, "delete it", () -> {
              run.writes().remove(Kinds.MOUNT, stored);
              run.provenance().remove(item(path), content);
              if (run.writes().isEnabled())
                existing.remove(path);
            }));
    });
  }

  /**
   * @param obstacles by path, why a mount must not get an alias
   * @param isReached whether a policy of another mount reaches a folder
   */
  void createMissing(Map<String, String> obstacles, GrantPlan plan, Predicate<String> isReached)
      throws CommandException {
    for (Map.Entry<String, Values> each : wanted.entrySet()) {
      String path = each.getKey();
      Values alias = each.getValue();
      StoredObject stored = existing.get(path);
      Optional<String> obstacle = stored != null
          ? Optional.empty()
          : Optional.ofNullable(obstacles.get(path))
              .or(() -> ImportTarget.attempt(() -> createUnlessReached(alias, plan, isReached)));
      if (obstacle.isPresent()) {
        run.report().skipMount(path,
            obstacle.get() + (alias.text("folder").equals(path) ? describeFolder(path) : ""));
      } else if (stored == null || contentOf(stored.values()).equals(contentOf(alias))) {
        run.writes().keep(Kinds.MOUNT, alias);
        run.provenance().add(path, item(path), contentOf(alias));
        run.report().countMount(path, stored == null);
      }
    }
  }

  private void createUnlessReached(Values alias, GrantPlan plan, Predicate<String> isReached) throws CommandException {
    try {
      create(alias, plan);
    } catch (SpikeException e) {
      // The server has not seen the exclusions that a dry run of --prune would add.
      if (e.errorCause() != ErrorCause.REACHED_BY_IMPORTED_POLICY || !run.target().dryRun()
          || isReached.test(alias.text("folder")))
        throw e;
    }
  }

  /** Warns of the policies that reach the new alias, apart from those that come from its own mount. */
  private void create(Values alias, GrantPlan plan) throws CommandException {
    String path = alias.text("name");
    PutMountRequest dryRun = new PutMountRequest(run.target().tenant(), path, alias.text("folder"), true, true,
        alias.text("type").isEmpty() ? MountType.KV2 : MountType.fromWire(alias.text("type")));
    Predicate<String> isFromMount = name -> plan.named(name).filter(policy -> policy.mount().equals(path)).isPresent();
    run.target().cluster().check(run.target().tenant(), () -> MountWarnings
        .ofAccess(path, run.target().client().call(MountEndpoints.PUT_MOUNT, dryRun), isFromMount)
        .ifPresent(warning -> run.report().warn(item(path), warning)));
    run.writes().put(Kinds.MOUNT, null, alias);
  }

  private String describeFolder(String path) {
    boolean isIsolated = existingFolders().contains(VaultMount.DEFAULT_PATH)
        || run.scope().mounts().stream().anyMatch(mount -> mount.folder().equals(VaultMount.DEFAULT_PATH));
    return isIsolated
        ? "; its secrets are in the folder " + path + ", for which Vault clients need an alias"
        : "; its secrets are at secret/" + path;
  }

  static boolean isRecordedWithOwnFolder(ImportReceipts receipts, String path) {
    return Stream.of("", MountType.KV1.wire()).anyMatch(type -> Provenance.isRecorded(receipts, item(path),
        contentOf(new Values(Map.of("type", type, "folder", path)))));
  }

  private static String item(String path) {
    return "mount alias " + path;
  }

  private static String contentOf(Values alias) {
    return alias.text("type") + " " + alias.text("folder");
  }
}
