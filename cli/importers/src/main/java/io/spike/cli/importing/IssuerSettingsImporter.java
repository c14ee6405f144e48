package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Imports three settings of issuers: the default role, the expiry claim and token creation. An issuer
 * or role that exists without them keeps its logins, and the report names the repair. The items' texts are a stored format.
 */
final class IssuerSettingsImporter {
  private final ImportRun run;
  private final TargetIssuers issuers;

  IssuerSettingsImporter(ImportRun run, TargetIssuers issuers) {
    this.run = run;
    this.issuers = issuers;
  }

  /** The converted issuer with the settings to write, which are the stored ones if it exists. */
  Issuer settingsToWrite(Issuer converted) {
    Optional<Issuer> stored = issuers.find(converted.name());
    return converted.toBuilder().defaultRole(stored.map(Issuer::defaultRole).orElse(""))
        .expireAtWarnAfter(stored.map(Issuer::expireAtWarnAfter).orElse(converted.expireAtWarnAfter()))
        .ignoreWarnAfter(stored.filter(Issuer::ignoreWarnAfter).isPresent()).build();
  }

  /** The same for the method's roles. */
  List<IssuerRole> rolesToWrite(ConvertedMethod method) {
    Optional<Issuer> stored = issuers.find(method.source().name());
    return rolesInSource(method).stream()
        .map(role -> role.withTokenCreation(stored.flatMap(issuer -> issuer.findRole(role.name()))
            .map(IssuerRole::tokenCreation).orElse(role.tokenCreation())))
        .toList();
  }

  private List<IssuerRole> rolesInSource(ConvertedMethod method) {
    return copiesDefaultRole(method.source().name()) ? method.loginsWithCopyOfDefault() : method.logins();
  }

  private boolean copiesDefaultRole(String name) {
    return issuers.findWarning(name, IssuerWarning.COPIED_DEFAULT_ROLE).isPresent()
        && issuers.get(name).defaultRole().isEmpty();
  }

  /** Gives the source's default role to an issuer that has none, which changes no working login. */
  Issuer withMissingDefaultRole(Issuer issuer, ConvertedMethod method) {
    return !hasDefaultRole(issuer) && !defaultRoleOf(method).equals(IssuerRole.DEFAULT)
        ? issuer.toBuilder().defaultRole(method.defaultRole()).build()
        : issuer;
  }

  private static boolean hasDefaultRole(Issuer issuer) {
    return !issuer.defaultRole().isEmpty() || issuer.findRole(IssuerRole.DEFAULT).isPresent();
  }

  private static String defaultRoleOf(ConvertedMethod method) {
    return method.defaultRole().isEmpty() ? IssuerRole.DEFAULT : method.defaultRole();
  }

  /** Call it after adding the issuer's other differences, whose changes write the stored settings again. */
  void findDifferences(Issuer stored, ConvertedMethod method) {
    if (!copiesDefaultRole(stored.name()) && hasDefaultRole(stored))
      compare(stored, defaultRoleItem(stored), stored.effectiveDefaultRole(), defaultRoleOf(method),
          issuer -> issuer.toBuilder().defaultRole(method.defaultRole()).build());
    for (IssuerRole role : rolesInSource(method)) {
      stored.findRole(role.name()).map(IssuerRole::tokenCreation)
          .filter(old -> !old.isEmpty() || role.canCreateTokens()).map(old -> old.isEmpty() ? "default" : old)
          .ifPresent(old -> compare(stored, tokenCreationItem(stored, role), old, role.tokenCreation(),
              issuer -> IssuerParts.withRoles(issuer,
                  issuer.findRole(role.name()).map(here -> here.withTokenCreation(role.tokenCreation())).stream()
                      .toList())));
    }
  }

  private void compare(Issuer stored, String item, String here, String inSource, UnaryOperator<Issuer> update) {
    if (!here.equals(inSource))
      run.pruning().add(item, "it is '" + here + "' here, but '" + inSource + "' in the source",
          run.provenance().originOf(item, here), new Pruning.Change(Pruning.Kind.DATA, "update it", () -> {
            issuers.put(update.apply(issuers.get(stored.name())));
            run.provenance().remove(item, here);
          }));
  }

  /** Records the settings that agree with the source, and reports the repairs that the issuer needs. */
  void finish(Issuer issuer, ConvertedMethod method) {
    if (issuer.effectiveDefaultRole().equals(defaultRoleOf(method)))
      run.provenance().add(Provenance.LOGINS, defaultRoleItem(issuer), defaultRoleOf(method));
    Stream
        .of(IssuerWarning.COPIED_DEFAULT_ROLE, IssuerWarning.MISSING_DEFAULT_ROLE)
        .flatMap(rule -> issuers.findWarning(issuer.name(), rule).stream())
        .forEach(text -> run.report().warn("issuer " + issuer.name(), text));
    for (IssuerRole role : rolesInSource(method)) {
      issuer.findRole(role.name()).map(IssuerRole::tokenCreation).filter(role.tokenCreation()::equals)
          .ifPresent(here -> run.provenance().add(Provenance.LOGINS, tokenCreationItem(issuer, role), here));
    }
    List<String> wider = rolesLackingDenial(issuer, method).stream().map(IssuerRole::name).toList();
    if (!wider.isEmpty())
      run.report().warn("issuer " + issuer.name(), "below feature level 8, these roles can create tokens here, but not"
          + " in the source: " + String.join(", ", wider) + "; deny that for each, as in 'spike auth role update "
          + issuer.name() + " " + wider.getFirst() + run.target().tenantFlag() + " --token-creation deny'");
  }

  /** The roles that cannot create tokens in the source, and for which that depends on the feature level here. */
  private List<IssuerRole> rolesLackingDenial(Issuer issuer, ConvertedMethod method) {
    return rolesInSource(method).stream().filter(role -> !role.canCreateTokens()
        && issuer.findRole(role.name()).filter(here -> here.tokenCreation().isEmpty()).isPresent()).toList();
  }

  /** Adds the differences that an import leaves in place. The warnings of {@link #finish} name their repairs. */
  void verify(Issuer stored, ConvertedMethod method, VerifyReport report) {
    if (issuers.findWarning(stored.name(), IssuerWarning.COPIED_DEFAULT_ROLE).isPresent())
      report.add(VerifyReport.Result.DIFFERENT, defaultRoleItem(stored),
          "it is a copy here, so its logins continue when the original is changed or deleted");
    // Only Vault's Kubernetes method notices a deleted pod; its JWT method accepts the token for as long as SPIKE does.
    if (method.issuer() != null && method.issuer().expireAtWarnAfter() && stored.ignoreWarnAfter())
      report.add(VerifyReport.Result.WIDER, "pod tokens of issuer " + stored.name(),
          "a deleted pod's default token logs in for up to a year");
    rolesLackingDenial(stored, method).forEach(role -> report.add(VerifyReport.Result.WIDER,
        tokenCreationItem(stored, role),
        "Vault denies it; here the role does not mention it, which allows it below feature level 8"));
  }

  private static String defaultRoleItem(Issuer issuer) {
    return "default role of auth method " + issuer.name() + "/";
  }

  private static String tokenCreationItem(Issuer issuer, IssuerRole role) {
    return "token creation of role " + issuer.name() + "/" + role.name();
  }
}
