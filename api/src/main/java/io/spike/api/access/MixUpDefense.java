package io.spike.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Defends OAuth logins against mix-up attacks, in which one identity provider's authorization code is sent to another
 * (RFC 9700, section 4.4). The response to a login at an untrusted provider must name that provider in {@code iss} (RFC
 * 9207), or arrive at a redirect URI that no other provider has.
 */
public final class MixUpDefense {

  /** The field of a discovery document that is true if the provider sends {@code iss}. */
  public static final String ISS_SUPPORTED = "authorization_response_iss_parameter_supported";
  private static final int HASH_BYTES = 12;

  private MixUpDefense() {}

  /** The last path segment of the provider's own redirect URI. */
  public static String redirectSegment(String issuer) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(issuer.getBytes(UTF_8));
      return "provider-" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    }
  }

  /**
   * Whether the code in an authorization response may be sent to the provider {@code issuer}.
   *
   * @param iss the response's parameter; empty if it has none
   * @param path the path at which the response arrived
   */
  public static boolean accepts(String issuer, boolean untrusted, String iss, String path) {
    return iss.isEmpty() ? !untrusted || arrivedAtOwnUri(issuer, path) : iss.equals(issuer);
  }

  /** Whether {@code path} is that of the provider's own redirect URI. */
  public static boolean arrivedAtOwnUri(String issuer, String path) {
    return path.endsWith("/" + redirectSegment(issuer));
  }
}
