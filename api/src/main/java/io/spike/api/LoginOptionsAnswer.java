package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client needs to get an ID token from an OpenID Connect provider.
 *
 * @param issuer the provider's issuer URL, for discovery
 * @param clientId the OAuth client
 * @param scopes the scopes to request in addition to {@code openid}
 * @param caBundle PEM certificates to trust for the provider; empty for the client's trust store
 * @param untrusted whether the provider might relay another one's login. The client must then not use the device flow, and must require
 *     {@code iss} in the authorization response or use a redirect URI for this provider alone
 * @param clientSecret a client secret that the administrator has made public; otherwise empty
 * @param confidential whether only the server has the client secret, and so must redeem the authorization code
 */
@Json
public record LoginOptionsAnswer(String issuer, String clientId, List<String> scopes, @OmitEmpty String caBundle,
    @OmitEmpty boolean untrusted, @Nullable ErrorCode err, @OmitEmpty String clientSecret,
    @OmitEmpty boolean confidential) {

  /** Omits the client secret. */
  @Override
  public String toString() {
    return "LoginOptionsAnswer[" + issuer + "]";
  }
}
