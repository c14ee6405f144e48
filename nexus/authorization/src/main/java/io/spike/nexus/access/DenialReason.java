package io.spike.nexus.access;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The denials that no policy could have prevented, which reports must tell from the others. An audit record has one field
 * for its reason, so each code is a readable clause. Codes are stored, and must never change.
 */
public enum DenialReason {
  TOKEN_OF_OTHER_TENANT(Kind.TOKEN, "the token is confined to another tenant"),

  TOKEN_OF_SYSTEM_ISSUER(Kind.TOKEN, "the tenant is closed to operators, and so to system issuers"),

  TOKEN_INVALID(Kind.TOKEN, "the token is not valid"),

  TOKEN_EXPIRED(Kind.TOKEN, "the token has expired"),

  TOKEN_REVOKED(Kind.TOKEN, "the token was revoked"),
  /** A token from which it was created has ended. */
  TOKEN_ANCESTOR_ENDED(Kind.TOKEN, "the token's parent was revoked or has expired"),

  TOKEN_REVOKED_WITH_IDENTITY(Kind.TOKEN, "the token was revoked with all tokens of its identity"),

  TOKEN_TENANT_SEALED(Kind.TOKEN, "the token's tenant is sealed"),

  TOKEN_ROLE_REMOVED(Kind.TOKEN, "the token's issuer or role was removed or changed"),

  TOKEN_GROUP_LOST(Kind.TOKEN, "the token's login has lost the group that its role binds"),

  TOKEN_LOGIN_BLOCKED(Kind.TOKEN, "the token's login was blocked"),

  TOKEN_ID_BLOCKED(Kind.TOKEN, "the token's SPIFFE ID was blocked"),

  PRESENTER_BLOCKED(Kind.TOKEN, "the token was presented with a certificate whose SPIFFE ID is blocked"),

  ID_BLOCKED(Kind.OTHER, "the SPIFFE ID is blocked"),

  PRIVILEGED_SECRET_ID(Kind.ROLE, "the role grants a built-in role, so only a superuser can create its secret IDs"),

  POLICY_OF_NAMED_TENANT(Kind.ROLE, "only a superuser may name the tenant of a policy that it changes"),

  TENANT_POLICY_LIST(Kind.ROLE, "only a superuser or the tenant's pilot may list a tenant's policies"),

  NON_SECRET_KEY(Kind.ROLE, "only a superuser or the tenant's pilot may mark a key as not secret"),

  FORCED_ROTATION_CHANGE(Kind.ROLE, "only a superuser or the tenant's pilot may force this change");

  private enum Kind {
    TOKEN, ROLE, OTHER
  }

  private static final Map<String, Kind> KINDS = Arrays.stream(values())
      .collect(Collectors.toUnmodifiableMap(DenialReason::code, reason -> reason.kind));

  private final Kind kind;
  private final String code;

  DenialReason(Kind kind, String code) {
    this.kind = kind;
    this.code = code;
  }

  /** The reason as an audit record stores it. */
  public String code() {
    return code;
  }

  /** Whether a request with this recorded rule was denied for its token, whatever its identity may do. */
  public static boolean isDueToToken(String rule) {
    return kindOf(rule) == Kind.TOKEN;
  }

  /** Whether a request with this recorded rule was denied for lack of a built-in role. */
  public static boolean isDueToRole(String rule) {
    return kindOf(rule) == Kind.ROLE;
  }

  private static Kind kindOf(String rule) {
    Kind kind = KINDS.get(rule);
    return kind != null ? kind : kindOfLegacyText(rule);
  }

  /** The fallback for records of releases up to 0.3.0, whose reasons were free text. */
  private static Kind kindOfLegacyText(String rule) {
    if (rule.startsWith("the token")) {
      return Kind.TOKEN;
    }
    return !rule.startsWith("policy ") && rule.contains("only a superuser") ? Kind.ROLE : Kind.OTHER;
  }
}
