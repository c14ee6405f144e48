package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A new secret ID.
 *
 * @param roleId the role ID to log in with
 * @param secretId the secret, which cannot be read again
 * @param details its accessor and limits
 */
@Json
public record CreateSecretIdResponse(String roleId, String secretId, SecretIdDetails details, @Nullable ErrorCode err) {

  /** Omits the secret ID. */
  @Override
  public String toString() {
    return "CreateSecretIdResponse[" + details.accessor() + "]";
  }
}
