package io.spike.keeper;

import io.spike.api.ErrorCode;
import io.spike.api.HealthAnswer;
import io.spike.api.Routes;
import io.spike.api.VerifyAnswer;
import io.spike.api.VerifyRequest;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks, during bootstrap, whether the Nexus nodes (the secret store servers) are initialized and hold the new root
 * key. Blocking.
 */
final class NexusProbe implements AutoCloseable {

  /** The cluster's state according to the nodes that respond. */
  enum Health {
    INITIALIZED, UNINITIALIZED, SILENT
  }

  /** One node's response to a verify request. */
  sealed interface VerifyResult {

    /** It decrypted the text; this is the lower-case hex SHA-256 of the plaintext. */
    record Hash(String hex) implements VerifyResult {}

    /** Its key does not decrypt the text, or it has no key. */
    record Failed() implements VerifyResult {}

    /** No response, or a retryable one. */
    record Retry(String reason) implements VerifyResult {}
  }

  private final List<URI> nodes;
  private final PeerHttp http;

  NexusProbe(SvidSource source, Roles roles, List<URI> nodes, Duration timeout) {
    this.nodes = List.copyOf(nodes);
    this.http = new PeerHttp(source, nodes, roles::isNexus, timeout);
  }

  /** Queries all nodes; one initialized node overrides the others. */
  Health health() throws InterruptedException {
    var health = Health.SILENT;
    for (var node : nodes) {
      var nodeHealth = health(node);
      if (nodeHealth == Health.INITIALIZED) {
        return nodeHealth;
      }
      health = nodeHealth == Health.UNINITIALIZED ? nodeHealth : health;
    }
    return health;
  }

  private Health health(URI node) throws InterruptedException {
    try {
      var response = http.send(HttpRequest.newBuilder(routeUri(node, Routes.HEALTH)).GET().build());
      return switch (response.statusCode()) {
        case 501 -> Health.UNINITIALIZED;
        // Go SPIKE's Nexus has no such route. It returns 503 for everything without a root key, and 400 with one.
        case 400 -> Health.INITIALIZED;
        case 200, 429, 503 -> Codecs.of(HealthAnswer.class).decode(response.body()).initialized()
            ? Health.INITIALIZED
            : Health.UNINITIALIZED;
        default -> Health.SILENT;
      };
    } catch (IOException | BadMessageException _) {
      return Health.SILENT;
    }
  }

  /** Queries one node, chosen by {@code attempt}. */
  VerifyResult verify(int attempt, byte[] nonce, byte[] ciphertext) throws InterruptedException {
    var node = nodes.get(Math.floorMod(attempt, nodes.size()));
    byte[] body = Codecs.of(VerifyRequest.class).encode(new VerifyRequest(nonce, ciphertext));
    try {
      var response = http.send(HttpRequest.newBuilder(routeUri(node, Routes.BOOTSTRAP_VERIFY))
          .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(body)).build());
      if (response.statusCode() == 200) {
        return parseVerifyResponse(node, response.body());
      }
      return response.statusCode() == ErrorCode.API_INTERNAL_ERROR.status()
          ? new VerifyResult.Failed()
          : new VerifyResult.Retry(node + " responded with status " + response.statusCode());
    } catch (IOException e) {
      return new VerifyResult.Retry(node + " is unreachable: " + reason(e));
    }
  }

  private static VerifyResult parseVerifyResponse(URI node, byte[] body) {
    try {
      var response = Codecs.of(VerifyAnswer.class).decode(body);
      @Nullable
      ErrorCode err = response.err();
      return err == null
          ? new VerifyResult.Hash(response.hash())
          : new VerifyResult.Retry(node + " responded with " + err.wire());
    } catch (BadMessageException e) {
      return new VerifyResult.Retry(node + " sent a malformed response: " + e.getMessage());
    }
  }

  private static URI routeUri(URI node, String route) {
    String base = node.toString();
    return URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + route);
  }

  private static String reason(IOException failure) {
    return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
  }

  @Override
  public void close() {
    http.close();
  }
}
