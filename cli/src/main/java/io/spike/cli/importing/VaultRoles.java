package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the Vault auth roles that bind SPIFFE IDs to policies. */
final class VaultRoles {

  /** Fields that name the caller or the policies, or that do not restrict which holders of a SPIFFE ID can log in. */
  private static final Set<String> NON_RESTRICTING_FIELDS = Set.of("allowed_uri_sans", "bound_subject", "certificate",
      "role_type",
      "policies", "token_policies", "token_no_default_policy", "display_name", "alias_metadata",
      "allowed_metadata_extensions", "ttl", "max_ttl", "period", "num_uses", "token_ttl", "token_max_ttl",
      "token_explicit_max_ttl", "token_period", "token_num_uses", "token_type", "user_claim", "user_claim_json_pointer",
      "groups_claim", "claim_mappings", "bound_claims_type", "clock_skew_leeway", "expiration_leeway",
      "not_before_leeway", "allowed_redirect_uris", "oidc_scopes", "verbose_oidc_logging", "callback_mode",
      "poll_interval", "ocsp_ca_certificates", "ocsp_fail_open", "ocsp_max_retries", "ocsp_query_all_servers",
      "ocsp_servers_override", "ocsp_this_update_max_age");

  private VaultRoles() {}

  /**
   * An auth role.
   *
   * @param name including its auth mount
   * @param spiffeIdPattern RE2 pattern for its SPIFFE IDs
   * @param conditions login requirements besides the ID
   */
  record Role(String name, String spiffeIdPattern, List<String> policies, List<String> conditions) {}

  /** Reads the roles that bind SPIFFE IDs. */
  static List<Role> readAll(VaultApi source) throws IOException, InterruptedException {
    List<Role> roles = new ArrayList<>();
    for (Map.Entry<String, RawJson> method : source.read("sys/auth").orElse(RawJson.NULL).members().entrySet()) {
      String type = method.getValue().isObject() ? text(method.getValue().members(), "type") : "";
      String kind = type.equals("cert") ? "certs" : type.equals("jwt") ? "role" : "";
      String path = "auth/" + VaultApi.encodePath(method.getKey()) + kind;
      for (String name : kind.isEmpty() ? List.<String>of() : source.list(path)) {
        Map<String, RawJson> fields = source.read(path + "/" + VaultApi.encodePath(name)).orElse(RawJson.NULL)
            .members();
        List<String> ids = strings(fields, type.equals("cert") ? "allowed_uri_sans" : "bound_subject");
        // Require a literal trust domain, because identities are distinguished by it.
        if (!ids.isEmpty() && ids.stream().allMatch(id -> id.matches("spiffe://[a-z0-9._-]+/.+"))) {
          roles.add(new Role(method.getKey() + name, pattern(ids, type.equals("cert")), policies(fields),
              conditions(fields)));
        }
      }
    }
    return roles;
  }

  static List<String> policies(Map<String, RawJson> role) {
    List<String> policies = new ArrayList<>(strings(role, "token_policies"));
    policies.addAll(strings(role, "policies"));
    if (!text(role, "token_no_default_policy").equals("true")) {
      policies.add("default");
    }
    return policies;
  }

  private static List<String> conditions(Map<String, RawJson> role) {
    List<String> conditions = new ArrayList<>(VaultFields.findConditions(role, NON_RESTRICTING_FIELDS));
    if (text(role, "role_type").equals("oidc")) {
      conditions.add("role_type oidc");
    }
    if (role.containsKey("certificate") && !isCaCertificate(text(role, "certificate"))) {
      conditions.add("a pinned certificate");
    }
    return conditions;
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

  private static String pattern(List<String> ids, boolean allowsWildcards) {
    List<String> patterns = ids.stream().map(id -> escapeRegex(id))
        .map(id -> allowsWildcards ? id.replace("\\*", ".*") : id)
        .toList();
    return patterns.size() == 1 ? "^" + patterns.getFirst() + "$" : "^(" + String.join("|", patterns) + ")$";
  }

  /** Escapes text as an RE2 literal. */
  static String escapeRegex(String text) {
    return text.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0");
  }

  static String text(Map<String, RawJson> members, String name) {
    return members.getOrDefault(name, RawJson.NULL).text();
  }

  /** Reads a list or single value; empty if null or empty. */
  static List<String> strings(Map<String, RawJson> members, String name) {
    RawJson value = members.getOrDefault(name, RawJson.NULL);
    if (value.isArray()) {
      return value.elements().stream().map(RawJson::text).collect(Collectors.toList());
    }
    return Set.of("null", "", "{}").contains(value.text()) ? List.of() : List.of(value.text());
  }
}
