package io.spike.api;

import java.util.OptionalLong;

/**
 * Creates or replaces an issuer, with all its roles.
 *
 * @param issuer the new definition
 * @param cas the expected version, 0 if the issuer must not exist; empty for no check
 * @param extendedSettings whether to clear {@code defaultRole}, {@code expireAtWarnAfter}, {@code ignoreWarnAfter},
 *     {@code allowMissingIss} and
 *     {@code tokenCreation} if the definition omits them. Otherwise they keep their stored values
 */
@Json(strict = "the request", required = "issuer")
public record PutIssuerRequest(@OmitEmpty Issuer issuer, @OmitEmpty OptionalLong cas,
    @OmitEmpty boolean extendedSettings) {
  public PutIssuerRequest(Issuer issuer, OptionalLong cas) {
    this(issuer, cas, false);
  }
}
