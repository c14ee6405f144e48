package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Issuer;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the names of trusted JWT issuers and of their roles, subjects and groups. */
public final class IssuerNames {

  static final String NAME_RULE = "1 to 64 letters, digits, '.', '_' or '-', starting with a letter or digit";

  private static final int MAX_CLAIMED_BYTES = 255;
  public static final String CLAIMED_NAME_RULE = "1 to " + MAX_CLAIMED_BYTES
      + " bytes of text without control characters";
  private static final String SEGMENT = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";
  private static final Pattern ROLE = Pattern.compile(SEGMENT);
  private static final Pattern ISSUER = Pattern.compile(SEGMENT + "(/" + SEGMENT + "){0,2}");
  private static final int MAX_LENGTH = 64;
  /** Vault's built-in auth paths, and the prefix that marks a tenant's issuer in audit records. */
  private static final Set<String> RESERVED = Set.of("token", "cert", "spiffe", "tenants");

  private IssuerNames() {}

  /** An issuer's name is a Vault auth path, so it can have up to three segments. */
  public static boolean isValidIssuerName(String name) {
    return name.length() <= MAX_LENGTH && ISSUER.matcher(name).matches() && !RESERVED.contains(name.split("/", 2)[0]);
  }

  /** For a subject or a group. */
  public static boolean isValidClaimedName(String name) {
    return !name.isEmpty() && name.getBytes(UTF_8).length <= MAX_CLAIMED_BYTES && UTF_8.newEncoder().canEncode(name)
        && name.chars().noneMatch(Character::isISOControl);
  }

  /** The same for all spellings of one claim. */
  static String subjectClaimName(Issuer issuer) {
    return issuer.subjectClaim().isEmpty() ? "sub" : JwtClaims.claimName(issuer.subjectClaim());
  }

  public static boolean isValidRoleName(String name) {
    return ROLE.matcher(name).matches();
  }

  /** The path under which requests about the secret IDs of an AppRole role are authorized and audited. */
  public static String secretIdsResource(String tenant, String issuer, String role) {
    return new TenantPath(tenant, ReservedPaths.SECRET_IDS + issuer + "/" + role).fullPath();
  }

  /** The path under which requests about an issuer are authorized and audited. */
  public static String resource(String tenant, String name) {
    return (tenant.isEmpty() ? "" : "tenants/" + tenant + "/") + "auth/" + name;
  }
}
