package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AppRoleLoginRequest;
import io.spike.api.CreateSecretIdRequest;
import io.spike.api.CreateSecretIdResponse;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretValues;
import io.spike.api.TenantRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.bench.growth.ReferenceLoad;
import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.TrustBundle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** What AppRole logins leave in a backup, under an audit size limit, once their tokens have expired. */
final class LoginGrowth {

  static final Duration SETTLE_TIME = Duration.ofSeconds(90);
  /** Small, so that a short run reaches it. */
  private static final long SIZE_LIMIT = 64 << 10;
  private static final String TENANT = "logins";
  private static final String PATH = "tenants/logins/db";
  private static final String ISSUER = """
      {"issuer": {"tenant": "logins", "name": "approle", "type": "approle", "roles": [
        {"name": "web", "spiffeId": "/tenant/logins/web", "ttlSeconds": 20}]}}""";

  private final Cluster cluster;
  private final SpikeClient admin;

  LoginGrowth(Cluster cluster, SpikeClient admin) throws BadMessageException {
    this.cluster = cluster;
    this.admin = admin;
    admin.audit().setStorage(SIZE_LIMIT, false);
    admin.tenants().create(TenantRequest.of(TENANT));
    try (SecretValues values = SecretValues.owning(Map.of(SecretAccess.VALUE_KEY, "x".getBytes(UTF_8)))) {
      admin.put(PATH, values);
    }
    admin.call(AuthEndpoints.PUT_ISSUER, AuthEndpoints.PUT_ISSUER.requestCodec().decode(ISSUER.getBytes(UTF_8)));
    admin.putPolicy(new PutPolicyRequest(TENANT, "^spiffe://[^/]+/tenant/logins/web$", "^" + PATH + "$",
        List.of("read"), OptionalLong.empty()));
  }

  /** A login, a read and the token's revocation, as External Secrets Operator does. */
  double bytesPerRevokedToken(int cycles) throws Exception {
    CreateSecretIdResponse secretId = createSecretId(0);
    AtomicReference<String> token = new AtomicReference<>("");
    DevFile dev = cluster.devFile().orElseThrow();
    ClientSettings settings = ClientSettings.of(List.of(dev.vault()),
        TrustBundle.load(TrustBundle.trustDomainOf(dev.bundle()).orElseThrow(), dev.bundle()),
        cluster.settings().isNexus());
    try (SpikeClient client = SpikeClient.open(settings.withToken(token::get))) {
      return bytesPerCycle(cycles, () -> {
        token.set(logIn(secretId));
        Objects.requireNonNull(client.get(PATH)).close();
        client.logout();
      });
    }
  }

  /** The creation of a single-use secret ID, and its login. */
  double bytesPerSecretId(int cycles) throws Exception {
    return bytesPerCycle(cycles, () -> logIn(createSecretId(1)));
  }

  private CreateSecretIdResponse createSecretId(long uses) {
    return admin.call(AuthEndpoints.CREATE_SECRET_ID, new CreateSecretIdRequest(TENANT, "approle", "web",
        OptionalLong.empty(), OptionalLong.of(uses), List.of(), Map.of(), ""));
  }

  private String logIn(CreateSecretIdResponse secretId) {
    return admin.call(AuthEndpoints.APP_ROLE_LOGIN,
        new AppRoleLoginRequest(TENANT, "approle", secretId.roleId(), secretId.secretId())).token();
  }

  /** At most at the rate of the reference load, because the hashes of checkpoints grow with time. */
  private double bytesPerCycle(int cycles, Runnable cycle) throws Exception {
    long before = ClusterGrowth.backupBytes(admin, cluster.directory());
    long start = System.nanoTime();
    for (int i = 0; i < cycles; i++) {
      TimeUnit.NANOSECONDS
          .sleep(start + TimeUnit.SECONDS.toNanos(i) / ReferenceLoad.READS_PER_SECOND - System.nanoTime());
      cycle.run();
    }
    Thread.sleep(SETTLE_TIME.minus(ClusterGrowth.SETTLE_TIME));
    return (double) (ClusterGrowth.backupBytes(admin, cluster.directory()) - before) / cycles;
  }
}
