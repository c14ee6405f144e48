package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import io.spike.api.IssuersAnswer;
import io.spike.api.PutIssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.config.kind.IssuerFields;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The destination's issuers, as an import changes them, or would in a dry run. Not thread-safe. */
final class TargetIssuers {
  private final ImportRun run;
  private final Map<String, Issuer> stored = new HashMap<>();
  private final Map<String, Issuer> current = new TreeMap<>();
  private final List<IssuerWarning> warnings = new ArrayList<>();

  TargetIssuers(ImportRun run) {
    this.run = run;
    ImportTarget target = run.target();
    if (target.cluster().exists(target.tenant()))
      remember(target.client().call(AuthEndpoints.LIST_ISSUERS, IssuerRequest.extended(target.tenant(), "")));
  }

  private void remember(IssuersAnswer response) {
    response.issuers().stream().filter(issuer -> issuer.tenant().equals(run.target().tenant())).forEach(issuer -> {
      stored.put(issuer.name(), issuer);
      current.put(issuer.name(), issuer);
      warnings.removeIf(warning -> warning.issuer().equals(issuer.name()));
    });
    if (response.warnings() != null)
      warnings.addAll(response.warnings());
  }

  /** The server's warning about the issuer as it is stored. */
  Optional<String> findWarning(String name, String rule) {
    return warnings.stream().filter(warning -> warning.issuer().equals(name) && warning.rule().equals(rule))
        .map(IssuerWarning::text).findFirst();
  }

  List<Issuer> all() {
    return List.copyOf(current.values());
  }

  Optional<Issuer> find(String name) {
    return Optional.ofNullable(current.get(name));
  }

  Issuer get(String name) {
    return find(name).orElseThrow();
  }

  /** Why the cluster would reject a role, whatever other roles the issuer has. */
  Optional<String> check(Issuer issuer, IssuerRole role) {
    // Under a name that no issuer has, so that no rule about changes applies.
    Issuer alone = IssuerParts.withRoles(issuer, List.of(role)).toBuilder().name("vault-import-check").build();
    return ImportTarget.attempt(() -> run.target().cluster().check(issuer.tenant(),
        () -> run.target().client().call(AuthEndpoints.CHECK_ISSUER,
            new PutIssuerRequest(alone, OptionalLong.empty(), /* extendedSettings= */ true))));
  }

  void put(Issuer issuer) throws CommandException {
    Issuer old = stored.get(issuer.name());
    if (old != null && !old.audiences().containsAll(issuer.audiences())
        && issuer.roles().stream().anyMatch(role -> !role.boundClaims().containsKey(ClaimRole.AUDIENCE)))
      throw new CommandException(ExitCode.CONFLICT,
          "the issuer's other roles would accept further audiences too; to allow that, give it "
              + String.join(", ", issuer.audiences()) + " with 'spike auth issuer update'");
    run.writes().put(Kinds.ISSUER, old == null ? null : toStored(old), IssuerFields.of(issuer));
    if (run.writes().isEnabled())
      remember(
          run.target().client().call(AuthEndpoints.GET_ISSUER, IssuerRequest.extended(issuer.tenant(), issuer.name())));
    else
      current.put(issuer.name(), issuer);
  }

  void remove(String name) throws CommandException {
    if (!get(name).roles().isEmpty())
      throw new CommandException(ExitCode.CONFLICT, "it still has roles");
    run.writes().remove(Kinds.ISSUER, toStored(Objects.requireNonNull(stored.get(name))));
    current.remove(name);
  }

  private static StoredObject toStored(Issuer issuer) {
    return StoredObject.prunable(IssuerFields.of(issuer), issuer.version());
  }
}
