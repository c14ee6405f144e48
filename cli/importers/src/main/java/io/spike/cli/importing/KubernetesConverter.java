package io.spike.cli.importing;

import io.spike.api.Issuer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Converts a Kubernetes method. Vault asks the API server about each token, so it often knows neither its issuer nor its keys. */
record KubernetesConverter(IssuerOverrides overrides, VaultIdentities identities, ImportTarget target,
    ImportReport report) {
  private static final String NAMES = "bound_service_account_names";
  private static final String NAMESPACES = "bound_service_account_namespaces";
  private static final String SELECTOR = "bound_service_account_namespace_selector";
  private static final Set<String> FIELDS = Set.of(NAMES, NAMESPACES, SELECTOR, "audience", "alias_name_source");
  private static final String NAMESPACE_CLAIM = "/kubernetes.io/namespace";
  private static final String NAME_CLAIM = "/kubernetes.io/serviceaccount/name";

  ConvertedMethod convert(VaultAuthMethod method, VaultFields config, Map<String, VaultFields> roles) {
    Optional<Issuer> issuer = issuer(method, config);
    String what = "auth method " + method.name() + "/";
    if (issuer.isEmpty())
      report.addStep(what,
          "Vault does not know the issuer and keys of " + config.text("kubernetes_host")
              + "; import again with --issuer "
              + method.name() + "=$(kubectl get --raw /.well-known/openid-configuration | jq -r .issuer) "
              + audienceFlag(method)
              + ". Nexus then fetches the keys from the issuer's URL, as EKS requires. Only if that URL is unreachable or"
              + " needs credentials, add --keys " + method.name() + "=<(kubectl get --raw /openid/v1/jwks)");
    else
      reportDifferences(method, issuer.get(), roles);
    String audience = overrides.audiences().getOrDefault(method.name(), issuer.map(Issuer::issuer).orElse(""));
    List<String> disabled = identities.disabledAliasesAt(method.accessor()).stream().map(KubernetesConverter::subjectOf)
        .toList();
    List<VaultRole> converted = new ArrayList<>();
    roles.forEach((name, role) -> {
      String fullName = method.name() + "/" + name;
      List<String> conditions = role
          .findConditions(field -> FIELDS.contains(field) || TokenSettings.FIELDS.contains(field));
      if (!role.text(SELECTOR).isEmpty())
        report.skip("namespace selector of role " + fullName,
            "tokens do not show a namespace's labels; list the namespaces in " + NAMESPACES);
      if (!conditions.isEmpty())
        report.skipRole(fullName, "it sets " + String.join(", ", conditions) + ", which SPIKE does not support");
      else if (disabled.contains(""))
        report.skipRole(fullName, "the source does not name the service account of a disabled entity");
      else if (role.texts(NAMESPACES).isEmpty())
        report.skipRole(fullName, "it names no namespace");
      else
        converted.add(claims(role, audience).toRole(method, name, role, target));
    });
    return new ConvertedMethod(method, issuer.orElse(null), converted, "", disabled);
  }

  /** The API server fills in its own audience when a token request names none. */
  private static String audienceFlag(VaultAuthMethod method) {
    return "--audience " + method.name() + "=$(kubectl create token default -o jsonpath='{.spec.audiences[0]}')";
  }

  private void reportDifferences(VaultAuthMethod method, Issuer issuer, Map<String, VaultFields> roles) {
    String what = "auth method " + method.name() + "/";
    report.warn(what,
        "SPIKE does not call TokenReview: a deleted pod's token logs in until it expires, and a token that"
            + " never expires is rejected. With the expiry claim warnafter, a pod's default token expires after an hour, so"
            + " clients must read its file at each login");
    if (!issuer.keys().isEmpty())
      report.warn(what,
          "its keys are static, so logins stop when the cluster replaces them, as EKS does every week; for"
              + " such a cluster, omit --keys or give it a URL");
    if (!overrides.audiences().containsKey(method.name())
        && roles.values().stream().anyMatch(role -> role.text("audience").isEmpty()))
      report.warn(what,
          "the audience " + issuer.issuer() + " is a guess for the roles that bind none, and is wrong on EKS;"
              + " to be sure, import with --prune " + audienceFlag(method));
  }

  private Optional<Issuer> issuer(VaultAuthMethod method, VaultFields config) {
    // Vault keeps an outdated issuer while it does not check it.
    String issuer = config.isTrue("disable_iss_validation") || config.text("issuer").equals("kubernetes/serviceaccount")
        ? ""
        : config.text("issuer");
    boolean hasKeysAtApiServer = overrides.keys()
        .getOrDefault(method.name(), overrides.issuers().getOrDefault(method.name(), ""))
        .startsWith(config.text("kubernetes_host"));
    return overrides
        .applyTo(Issuer.builder(method.name()).tenant(target.tenant()).issuer(issuer).expireAtWarnAfter(true)
            .keys(String.join("\n", config.texts("pem_keys")))
            .caBundle(hasKeysAtApiServer ? config.text("kubernetes_ca_cert") : "").build());
  }

  private static ClaimRole claims(VaultFields role, String defaultAudience) {
    SequencedMap<String, String> claims = new LinkedHashMap<>();
    claims.put("ns", NAMESPACE_CLAIM);
    claims.put("sa", NAME_CLAIM);
    Map<String, String> alias = new HashMap<>(
        Map.of("metadata.service_account_namespace", onlyValueOr(role.texts(NAMESPACES), "ns"),
            "metadata.service_account_name", onlyValueOr(role.texts(NAMES), "sa")));
    if (role.text("alias_name_source").equals("serviceaccount_name"))
      alias.put("name", RoleIds.reference("ns") + "/" + RoleIds.reference("sa"));
    return new ClaimRole(claims, alias, Map.of(NAMESPACE_CLAIM, role.texts(NAMESPACES), NAME_CLAIM, role.texts(NAMES),
        ClaimRole.AUDIENCE, List.of(role.text("audience").isEmpty() ? defaultAudience : role.text("audience"))), "");
  }

  /** Unlike a variable, a known value can also be a part of a segment, or a mount. */
  private static String onlyValueOr(List<String> bound, String variable) {
    return bound.size() == 1 && !bound.getFirst().contains("*") ? bound.getFirst() : RoleIds.reference(variable);
  }

  /** Empty for an alias that has only a UID. */
  private static String subjectOf(VaultFields alias) {
    VaultFields metadata = alias.object("metadata");
    String account = alias.text("name").contains("/")
        ? alias.text("name").replace('/', ':')
        : metadata.text("service_account_namespace") + ":" + metadata.text("service_account_name");
    return account.equals(":") ? "" : "system:serviceaccount:" + account;
  }
}
