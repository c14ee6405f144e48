package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the source's auth methods, and converts or reports each of them. */
record VaultLogins(VaultListing source, VaultScope scope, VaultPolicies policies, VaultIdentities identities,
    ImportTarget target,
    ImportReport report) {
  private static final Set<String> JWT_TYPES = Set.of("jwt", "oidc", "kubernetes");

  List<ConvertedMethod> convert(IssuerOverrides overrides) throws IOException, InterruptedException, CommandException {
    VaultFields table = source.fields("sys/auth");
    List<VaultAuthMethod> methods = new ArrayList<>();
    for (String path : table.names()) {
      if (!table.object(path).isEmpty())
        methods.add(new VaultAuthMethod(path.replaceFirst("/$", ""), table.object(path),
            source.fieldsIfPermitted("sys/auth/" + path + "tune")));
    }
    overrides.requireAmong(methods.stream().filter(method -> JWT_TYPES.contains(method.type()))
        .map(VaultAuthMethod::name).collect(Collectors.toSet()));
    List<ConvertedMethod> converted = new ArrayList<>();
    for (VaultAuthMethod method : methods) {
      if (needsMfa(method))
        converted.add(withoutRoles(method));
      else if (method.type().equals(Issuer.APP_ROLE))
        converted.add(new AppRoleConverter(source, identities, target, report).convert(method, readRoles(method)));
      else if (counts(policies.all().keySet()))
        convert(method, overrides).ifPresent(converted::add);
    }
    if (!source.isComplete("identity/") && converted.stream().anyMatch(method -> !method.roles().isEmpty()))
      report.skip("restrictions of the imported roles",
          "in the source, their logins may need MFA or be disabled; let the token read identity/, and import with --prune");
    TokenSettings.reportShorterLifetimes(converted.stream().flatMap(method -> method.roles().stream()).toList(),
        report);
    TokenCreation creation = new TokenCreation(policies, identities, report);
    creation.reportOrphanCreators(converted);
    return converted.stream().map(creation::applyTo).toList();
  }

  private Optional<ConvertedMethod> convert(VaultAuthMethod method, IssuerOverrides overrides)
      throws IOException, InterruptedException, CommandException {
    if (method.type().equals("cert"))
      return Optional.of(convertCertificateRoles(method));
    if (!JWT_TYPES.contains(method.type())) {
      reportUnsupported(method);
      return Optional.empty();
    }
    if (!method.type().equals("kubernetes"))
      reportCelRoles(method);
    SortedMap<String, VaultFields> roles = readRoles(method);
    if (roles.values().stream().noneMatch(role -> counts(method, role))) {
      if (scope.isWhole())
        report.skip("auth method " + method.name() + "/", "it has no roles that can be imported");
      return Optional.empty();
    }
    if (!identities.isComplete()) {
      roles.keySet().stream().filter(
          name -> SvidRoles.findObstacle(method, roles.getOrDefault(name, VaultFields.NONE), identities).isPresent())
          .toList().forEach(name -> {
            report.skipRole(method.name() + "/" + name,
                "disabled entities could log in; let the token list and read identity/");
            roles.remove(name);
          });
    }
    VaultFields config = source.fields(method.path("config"));
    overrides.requireMissingIssAccepted(method, config);
    return Optional.of(method.type().equals("kubernetes")
        ? new KubernetesConverter(overrides, identities, target, report).convert(method, config, roles)
        : new JwtConverter(overrides, identities, policies, target, report).convert(method, config, roles));
  }

  /** Only OpenBao has this path, so a token that suffices for an import from Vault need not be allowed to list it. */
  private void reportCelRoles(VaultAuthMethod method) throws IOException, InterruptedException {
    String folder = method.path("cel/role");
    source.namesIfPermitted(folder).ifPresentOrElse(
        names -> names.forEach(name -> report.skip("CEL role " + method.name() + "/" + name,
            "SPIKE cannot run its program; create a role with bound claims with 'spike auth role put'")),
        () -> report.warn("contents of " + folder,
            "the token cannot list it, so any CEL roles of OpenBao are missing here"));
  }

  /** Other types are reported anyway. */
  private boolean needsMfa(VaultAuthMethod method) {
    return (JWT_TYPES.contains(method.type()) || List.of(Issuer.APP_ROLE, "cert").contains(method.type()))
        && Stream.of(method.accessor(), method.type()).anyMatch(identities.mfaMethods()::contains);
  }

  private ConvertedMethod withoutRoles(VaultAuthMethod method) throws IOException, InterruptedException {
    if (scope.isWhole() || readRoles(method).values().stream().anyMatch(role -> counts(method, role)))
      report.skip("auth method " + method.name() + "/", "some of its logins need MFA, which SPIKE does not have;"
          + " require it at the provider, remove Vault's login enforcement, and import again");
    return new ConvertedMethod(method, null, List.of(), "", List.of());
  }

  private SortedMap<String, VaultFields> readRoles(VaultAuthMethod method) throws IOException, InterruptedException {
    SortedMap<String, VaultFields> roles = source.objects(method.path(method.roleFolders().getFirst()));
    // The listing has reported them.
    roles.values().removeIf(VaultFields::isEmpty);
    return roles;
  }

  private ConvertedMethod convertCertificateRoles(VaultAuthMethod method) throws IOException, InterruptedException {
    List<VaultRole> converted = new ArrayList<>();
    readRoles(method).forEach((name, role) -> {
      Optional<String> obstacle = SvidRoles.findObstacle(method, role, identities);
      if (obstacle.isEmpty())
        converted.add(SvidRoles.convert(method, name, role));
      else if (counts(method, role))
        report.skipPolicy("of role " + method.name() + "/" + name,
            obstacle.get() + "; create the policy with 'spike policy create'");
    });
    return new ConvertedMethod(method, null, converted, "", List.of());
  }

  private void reportUnsupported(VaultAuthMethod method) throws IOException, InterruptedException {
    String reason = "SPIKE has no such " + method.type()
        + " logins; give their users an SVID, a JWT or an AppRole role";
    // This cluster has tokens of its own. Nothing shows whom an unknown type admits.
    if (method.roleFolders().isEmpty() || (scope.isWhole() && !method.type().equals("token")))
      report.skip("auth method " + method.name() + "/", reason);
    for (String folder : method.roleFolders()) {
      for (String name : source.names(method.path(folder))) {
        String role = method.path(folder + "/" + name);
        if (scope.isWhole() || counts(method, source.fields(role)))
          report.skip(role, reason);
      }
    }
  }

  private boolean counts(VaultAuthMethod method, VaultFields role) {
    List<String> allowed = role.texts("allowed_policies");
    return counts(VaultPolicies.ofRole(role))
        || identities.groupsAt(method.accessor()).stream().anyMatch(group -> counts(group.policies()))
        || identities.entitiesAt(method.accessor()).stream().anyMatch(entity -> counts(entity.policies()))
        || (method.type().equals("token")
            && (allowed.isEmpty() || counts(allowed) || !role.texts("allowed_policies_glob").isEmpty()));
  }

  private boolean counts(Collection<String> policyNames) {
    return scope.isWhole() || !policies.rulesInScope(policyNames).isEmpty();
  }
}
