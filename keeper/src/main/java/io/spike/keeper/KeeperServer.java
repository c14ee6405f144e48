package io.spike.keeper;

import io.spike.api.KeeperState;
import io.spike.api.wire.AuditStream;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.identity.http.MtlsServer;
import io.spike.identity.http.PlainServer;
import io.spike.keeper.sealer.SealerSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A running Keeper: a server that holds one Shamir shard of the root key, so that Nexus (the secret store server) can
 * unseal automatically. It keeps the shard in memory and knows neither its index nor the other Keepers. Only Nexus and
 * Bootstrap IDs can complete the handshake, and every request is checked again. Thread-safe.
 */
public final class KeeperServer implements AutoCloseable {

  /** The largest request body; a contribution has about 140 bytes. */
  public static final int MAX_BODY_BYTES = 64 * 1024;

  private final HeldShards shards;
  private final @Nullable EncryptedShards encrypted;
  private final MtlsServer server;
  private final @Nullable PlainServer health;

  private KeeperServer(HeldShards shards, @Nullable EncryptedShards encrypted, MtlsServer server,
      @Nullable PlainServer health) {
    this.shards = shards;
    this.encrypted = encrypted;
    this.server = server;
    this.health = health;
  }

  /**
   * Starts listening, with no shard.
   *
   * @param bind port 0 picks a free port
   * @param health where to serve {@code GET /health} and {@code /metrics} over plain HTTP; null to disable
   * @param source our Keeper identity; not closed with the server
   * @param auditStream receives every completed request
   * @throws IOException if an address cannot be bound; the message is one sentence that names it
   */
  public static KeeperServer start(InetSocketAddress bind, @Nullable InetSocketAddress health, SvidSource source,
      Roles roles, AuditStream auditStream) throws IOException {
    return start(bind, health, source, roles, auditStream, null);
  }

  /** Like the other {@code start}; {@code sealer} saves shards across a power loss, null for memory only. */
  public static KeeperServer start(InetSocketAddress bind, @Nullable InetSocketAddress health, SvidSource source,
      Roles roles, AuditStream auditStream, @Nullable SealerSettings sealer) throws IOException {
    return start(bind, health, source, roles, auditStream, sealer, EncryptedShards.Timing.DEFAULT);
  }

  static KeeperServer start(InetSocketAddress bind, @Nullable InetSocketAddress health, SvidSource source, Roles roles,
      AuditStream auditStream, @Nullable SealerSettings sealer, EncryptedShards.Timing timing) throws IOException {
    var shards = new HeldShards();
    var encrypted = sealer == null ? null : EncryptedShards.start(sealer, shards, timing);
    var settings = MtlsServer.Settings.of("keeper", bind, source, id -> roles.isNexus(id) || roles.isBootstrap(id),
        MAX_BODY_BYTES);
    MtlsServer server = null;
    try {
      server = MtlsServer.start(settings, new KeeperHandler(roles, shards, encrypted, source, auditStream));
      var plain = health == null
          ? null
          : PlainServer.start("keeper-health", health, new KeeperHealth(shards, encrypted, source, auditStream));
      return new KeeperServer(shards, encrypted, server, plain);
    } catch (IOException e) {
      if (server != null) {
        server.close();
      }
      if (encrypted != null) {
        encrypted.close();
      }
      shards.close();
      throw e;
    }
  }

  /** The port of the two routes. */
  public int port() {
    return server.port();
  }

  /** The port of the health route; -1 when there is none. */
  public int healthPort() {
    return health == null ? -1 : health.port();
  }

  /** {@link KeeperState#HOLDS_SHARD} or {@link KeeperState#EMPTY}. */
  public KeeperState state() {
    return shards.state();
  }

  /** Finishes requests in progress, stops listening and zeroes the shard. */
  @Override
  public void close() {
    if (health != null) {
      health.close();
    }
    server.close();
    if (encrypted != null) {
      encrypted.close();
    }
    shards.close();
  }
}
