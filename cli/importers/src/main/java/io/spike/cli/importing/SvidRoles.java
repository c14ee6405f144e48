package io.spike.cli.importing;

import io.spike.cli.importing.acl.PathGlob;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the certificate and JWT roles that admit SPIFFE IDs and nothing else. Their callers need no issuer here. */
final class SvidRoles {
  /** Fields that name the caller, or that do not restrict which holders of a SPIFFE ID can log in. */
  private static final Set<String> FIELDS = Set.of("allowed_uri_sans", "bound_subject", "certificate", "display_name",
      "allowed_metadata_extensions", "num_uses", "token_num_uses", "ocsp_ca_certificates", "ocsp_fail_open",
      "ocsp_max_retries",
      "ocsp_query_all_servers", "ocsp_servers_override", "ocsp_this_update_max_age");

  private SvidRoles() {}

  /** Why the role's policies cannot simply be given to SPIFFE IDs. */
  static Optional<String> findObstacle(VaultAuthMethod method, VaultFields role, VaultIdentities identities) {
    // Require a literal trust domain, because identities are distinguished by it.
    if (ids(role).isEmpty() || !ids(role).stream().allMatch(id -> id.matches("spiffe://[a-z0-9._-]+/.+")))
      return Optional.of("it names no SPIFFE IDs");
    List<String> conditions = new ArrayList<>(role.findConditions(
        name -> FIELDS.contains(name) || TokenSettings.FIELDS.contains(name)
            || JwtConverter.NON_RESTRICTING_FIELDS.contains(name)));
    if (role.text("role_type").equals("oidc"))
      conditions.add("role_type oidc");
    if (role.names().contains("certificate") && !isCaCertificate(role.text("certificate")))
      conditions.add("a pinned certificate");
    // A certificate's alias is its common name, which says nothing about its SPIFFE ID. So no role can be ruled out.
    List<String> disabled = identities.disabledAliasesAt(method.accessor()).stream().map(alias -> alias.text("name"))
        .sorted().toList();
    if (!disabled.isEmpty())
      conditions.add("an entity that is not disabled (disabled aliases: " + String.join(", ", disabled)
          + "; delete them in Vault once their credentials have expired)");
    return conditions.isEmpty()
        ? Optional.empty()
        : Optional
            .of("its logins also require " + String.join(", ", conditions) + ", which SPIKE policies cannot check");
  }

  static VaultRole convert(VaultAuthMethod method, String name, VaultFields role) {
    List<String> patterns = ids(role).stream().map(PathGlob::escapeRegex)
        .map(id -> method.type().equals("cert") ? id.replace("\\*", ".*") : id).toList();
    return new VaultRole(method, name, role, VaultPolicies.ofRole(role),
        new RoleIds(patterns.size() == 1 ? patterns.getFirst() : "(" + String.join("|", patterns) + ")",
            ids(role).stream().map(id -> id.replace("*", RoleIds.OTHER_VALUE)).toList(), List.of()),
        Map.of(), null);
  }

  private static List<String> ids(VaultFields role) {
    return role.texts(role.names().contains("certificate") ? "allowed_uri_sans" : "bound_subject");
  }

  /** Vault accepts a certificate that is not a CA only from the holder of that very certificate. */
  private static boolean isCaCertificate(String pem) {
    try {
      return ((X509Certificate) CertificateFactory.getInstance("X.509")
          .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))))
          .getBasicConstraints() >= 0;
    } catch (CertificateException _) {
      return false;
    }
  }
}
