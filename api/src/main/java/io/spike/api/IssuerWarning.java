package io.spike.api;

/**
 * A risk in an issuer's definition, or a restriction that the server applies to it.
 *
 * @param issuer the issuer's name
 * @param rule {@code open-to-outsiders}, {@code no-bound-claim}, {@code unverified-email}, {@code restricted-login}, {@code
 *     several-providers}, {@code block-without-account}, {@code missing-default-role} or {@code copied-default-role}
 * @param text the cause and the remedy
 */
@Json
public record IssuerWarning(String issuer, String rule, String text) {

  /** A role of a public service binds no claim that names an owner. */
  public static final String OPEN_TO_OUTSIDERS = "open-to-outsiders";
  /** A role accepts every JWT of the issuer. */
  public static final String NO_BOUND_CLAIM = "no-bound-claim";
  /** A role relies on {@code email} without requiring {@code email_verified}. */
  public static final String UNVERIFIED_EMAIL = "unverified-email";
  /** Interactive login through a tenant's issuer is limited or disabled. */
  public static final String RESTRICTED_LOGIN = "restricted-login";
  /** A system issuer's provider is trusted with logins at another one. */
  public static final String SEVERAL_PROVIDERS = "several-providers";
  /** A blocked person could return with another value of the subject claim. */
  public static final String BLOCK_WITHOUT_ACCOUNT = "block-without-account";
  /** The issuer's default role does not exist. */
  public static final String MISSING_DEFAULT_ROLE = "missing-default-role";
  /** The role {@code default} is an import's copy of another role, and does not follow that role's changes. */
  public static final String COPIED_DEFAULT_ROLE = "copied-default-role";
}
