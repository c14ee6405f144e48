package io.spike.client;

import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One API request of a client, independent of the node it is sent to.
 *
 * @param target the path and query
 * @param body null for a GET
 * @param streamed sends and receives the bodies in chunks, in place of {@code body} if it has an upload; null if they are held in memory
 */
record Operation(Endpoint<?, ?> endpoint, String target, byte @Nullable [] body, @Nullable StreamedCall streamed) {

  Operation(Endpoint<?, ?> endpoint, byte @Nullable [] body) {
    this(endpoint, endpoint.target(), body, null);
  }

  /** How long to wait for a healthy node, which may itself wait for the backup target; zero if the attempt timeout is enough. */
  Duration maxServerWait() {
    // A slow node still takes a use of the secret ID, so a retry could find it used up.
    if (endpoint.equals(AuthEndpoints.APP_ROLE_LOGIN))
      return Duration.ofSeconds(10);
    // A retry would only repeat the work, beside the first attempt.
    if (endpoint.equals(SecretEndpoints.BATCH) || endpoint.equals(PolicyEndpoints.LIST_ACCESS))
      return Duration.ofSeconds(10);
    if (endpoint.equals(OperatorEndpoints.START_MOVE))
      return Duration.ofSeconds(40);
    return endpoint.equals(OperatorEndpoints.CANCEL_MOVE) ? Duration.ofSeconds(10) : Duration.ZERO;
  }

  /** Shows only the target, because the body may contain a secret. */
  @Override
  public String toString() {
    return "Operation[" + target + "]";
  }
}
