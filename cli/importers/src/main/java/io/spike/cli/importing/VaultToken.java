package io.spike.cli.importing;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the source Vault's token alive during an import, and distinguishes its expiry from a denial of one path.
 * Thread-safe.
 */
final class VaultToken {

  private static final String LOOKUP = "auth/token/lookup-self";
  private static final String RENEW = "auth/token/renew-self";

  private final VaultTransport transport;
  private final InstantSource clock;
  /** A path that the token could read: once that is denied, the token is no longer valid. */
  private final AtomicReference<@Nullable String> readablePath = new AtomicReference<>();
  /** Null until the token has been looked up. */
  private @Nullable Instant renewAt;

  VaultToken(VaultTransport transport, InstantSource clock) {
    this.transport = transport;
    this.clock = clock;
  }

  /** Renews it after half its TTL. A token that may not look itself up or be renewed is used until it expires. */
  synchronized void renewIfDue() throws IOException, InterruptedException {
    if (renewAt == null) {
      Map<String, RawJson> data = section(transport.send("GET", LOOKUP, ""), "data");
      if (!data.isEmpty()) {
        recordReadablePath(LOOKUP);
      }
      renewAt = nextRenewal(data, "ttl");
    } else if (!clock.instant().isBefore(renewAt)) {
      renewAt = nextRenewal(section(transport.send("POST", RENEW, "{}"), "auth"), "lease_duration");
    }
  }

  private Instant nextRenewal(Map<String, RawJson> token, String ttlField) {
    String ttl = token.getOrDefault(ttlField, RawJson.NULL).text();
    return token.getOrDefault("renewable", RawJson.NULL).text().equals("true") && ttl.matches("[1-9][0-9]{0,11}")
        ? clock.instant().plus(Duration.ofSeconds(Long.parseLong(ttl)).dividedBy(2))
        : Instant.MAX;
  }

  private static Map<String, RawJson> section(HttpResponse<byte[]> response, String name) {
    try {
      RawJson section = response.statusCode() == 200 ? RawJson.parse(response.body()).members().get(name) : null;
      return section != null && section.isObject() ? section.members() : Map.of();
    } catch (BadMessageException _) {
      // The request that follows reports a server that is not Vault.
      return Map.of();
    }
  }

  void recordReadablePath(String path) {
    readablePath.compareAndSet(null, path);
  }

  /** To be called after a 403, which Vault also returns for an expired token. */
  void requireValid() throws IOException, InterruptedException {
    String path = readablePath.get();
    if (path == null) {
      return;
    }
    HttpResponse<byte[]> response = transport.send("GET", path, "");
    Arrays.fill(response.body(), (byte) 0);
    if (response.statusCode() == 403) {
      throw new IOException("VAULT_TOKEN has expired or was revoked; run the import again with a new token");
    }
  }
}
