package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeeperServerTest {

  private static final String CONTRIBUTE = "/v1/store/contribute";
  private static final String SHARD = "/v1/store/shard";
  private static final String BAD = "{\"err\":\"api_bad_request\"}";

  private KeeperFixture fixture;
  private KeeperServer keeper;
  private URI base;
  private HttpClient nexus;
  private HttpClient bootstrap;

  @BeforeEach
  void start() throws Exception {
    fixture = new KeeperFixture();
    keeper = fixture.keeper();
    base = KeeperFixture.address(keeper);
    nexus = fixture.http(fixture.nexus());
    bootstrap = fixture.http(fixture.bootstrap());
  }

  @AfterEach
  void stop() throws Exception {
    fixture.close();
  }

  @Test
  void shardResponseMatchesSpikeWireFormat() throws Exception {
    var taken = KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(1));
    assertThat(taken.statusCode()).isEqualTo(200);
    assertThat(taken.body()).isEqualTo("{}");
    var given = KeeperFixture.post(nexus, base, SHARD, "{}");
    assertThat(given.statusCode()).isEqualTo(200);
    assertThat(given.body()).isEqualTo("{\"shard\":[" + numbers(1) + "],\"Err\":\"\"}");
    assertThat(given.headers().firstValue("Content-Type")).hasValue("application/json");
    assertThat(given.headers().firstValue("Cache-Control")).hasValue("no-store, no-cache, must-revalidate, private");
    assertThat(given.headers().firstValue("Pragma")).hasValue("no-cache");
    assertThat(given.headers().firstValue("Expires")).hasValue("0");
  }

  @Test
  void nonNumericRootKeyEpochHeaderReturns400() throws Exception {
    KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(1));
    for (var header : new String[]{"X-Spike-Root-Epoch", "X-Spike-Kept-Root-Epoch"}) {
      var response = nexus.send(HttpRequest.newBuilder(base.resolve(CONTRIBUTE)).header(header, "two")
          .POST(HttpRequest.BodyPublishers.ofString(shard(2))).build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(header).isEqualTo(400);
      assertThat(response.body()).isEqualTo(BAD);
    }
    assertThat(KeeperFixture.post(nexus, base, SHARD, "{}").body()).contains(numbers(1));
  }

  @Test
  void readFromEmptyKeeperReturns400() throws Exception {
    var response = KeeperFixture.post(nexus, base, SHARD, "{}");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).isEqualTo("{\"shard\":null,\"Err\":\"api_bad_request\"}");
  }

  @Test
  void malformedShardIsRejected() throws Exception {
    KeeperFixture.post(nexus, base, CONTRIBUTE, shard(1));
    String zeros = IntStream.range(0, 32).mapToObj(_ -> "0").collect(Collectors.joining(","));
    for (var body : new String[]{"", "{", "[]", "{\"shard\":null}", "{}", "null", "{\"shard\":[" + zeros + "]}",
        "{\"shard\":[256]}", "{\"shard\":\"AQ==\"}", "{\"shard\":[1]} x"}) {
      var response = KeeperFixture.post(nexus, base, CONTRIBUTE, body);
      assertThat(response.statusCode()).as(body).isEqualTo(400);
      assertThat(response.body()).as(body).isEqualTo(BAD);
    }
    assertThat(KeeperFixture.post(nexus, base, SHARD, "{}").body()).contains(numbers(1));
  }

  @Test
  void unknownRoutesActionsAndMethodsAreBadRequests() throws Exception {
    for (var route : new String[]{"/", "/v1/store/shards", SHARD + "/", CONTRIBUTE + "?action=get",
        "/V1/STORE/SHARD"}) {
      var response = KeeperFixture.post(nexus, base, route, "{}");
      assertThat(response.statusCode()).as(route).isEqualTo(400);
      assertThat(response.body()).as(route).isEqualTo(BAD);
      assertThat(response.headers().firstValue("X-Spike-Message")).hasValue("unknown route POST " + route);
    }
    var get = nexus.send(HttpRequest.newBuilder(base.resolve(SHARD)).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(get.statusCode()).isEqualTo(400);
    assertThat(get.body()).isEqualTo(BAD);
  }

  @Test
  void bootstrapIdentityIsDeniedReadingShard() throws Exception {
    KeeperFixture.post(nexus, base, CONTRIBUTE, shard(1));
    var response = KeeperFixture.post(bootstrap, base, SHARD, "{}");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).isEqualTo("{\"shard\":null,\"Err\":\"access_unauthorized\"}");
  }

  @Test
  void handshakeAcceptsOnlyNexusAndBootstrap() {
    for (var path : new String[]{"/spike/keeper", "/spike/pilot/role/superuser", "/spike/nexus2", "/workload"}) {
      var outsider = fixture.http(fixture.identity(path));
      assertThatIOException().as(path).isThrownBy(() -> KeeperFixture.post(outsider, base, SHARD, "{}"));
    }
  }

  @Test
  void spiffeIdBelowServerIdPathIsAuthorizedAsServer() throws Exception {
    var replica = fixture.http(fixture.identity("/spike/nexus/nexus-1"));
    assertThat(KeeperFixture.post(replica, base, CONTRIBUTE, shard(1)).statusCode()).isEqualTo(200);
  }

  @Test
  void bodyAbove64KibReturns413() throws Exception {
    var response = KeeperFixture.post(nexus, base, CONTRIBUTE,
        "{\"shard\":[1]}" + " ".repeat(KeeperServer.MAX_BODY_BYTES));
    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).isEqualTo(BAD);
    assertThat(response.headers().firstValue("X-Spike-Message").orElseThrow()).contains("65536");
    assertThat(keeper.state().wire()).isEqualTo("empty");
  }

  @Test
  void forcedBootstrapOverwritesOnlyShardsFromEarlierBootstrap() throws Exception {
    assertThat(KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(1)).statusCode()).isEqualTo(200);
    assertThat(KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(1)).statusCode()).as("same shard again")
        .isEqualTo(200);
    var refused = KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(2));
    assertThat(refused.statusCode()).isEqualTo(409);
    assertThat(refused.body()).isEqualTo("{\"err\":\"entity_exists\"}");
    assertThat(KeeperFixture.post(nexus, base, SHARD, "{}").body()).contains(numbers(1));

    assertThat(KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(2), "X-Spike-Force", "true").statusCode())
        .isEqualTo(200);
    assertThat(KeeperFixture.post(nexus, base, SHARD, "{}").body()).contains(numbers(2));

    assertThat(KeeperFixture.post(nexus, base, CONTRIBUTE, shard(3)).statusCode()).isEqualTo(200);
    assertThat(KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(4), "X-Spike-Force", "true").statusCode())
        .isEqualTo(409);
    assertThat(KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(3)).statusCode()).isEqualTo(200);
    assertThat(KeeperFixture.post(nexus, base, SHARD, "{}").body()).contains(numbers(3));
  }

  @Test
  void forcedBootstrapCannotReplaceShardConfirmedByCluster() throws Exception {
    KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(1));
    KeeperFixture.post(nexus, base, CONTRIBUTE, shard(1));
    assertThat(KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(2), "X-Spike-Force", "true").statusCode())
        .isEqualTo(409);
  }

  @Test
  void trustBundleRemovalRejectsPeerOnOpenConnection() throws Exception {
    var source = fixture.authority.svidSource(io.spike.identity.SpiffeId.parse("spiffe://spike.ist/spike/keeper"));
    fixture.manage(source);
    var guarded = fixture
        .manage(KeeperServer.start(KeeperFixture.loopback(0), null, source, fixture.roles, fixture.audit()));
    assertThat(KeeperFixture.post(nexus, KeeperFixture.address(guarded), CONTRIBUTE, shard(1)).statusCode())
        .isEqualTo(200);
    source.replaceBundles(java.util.Map.of());
    assertThat(KeeperFixture.post(nexus, KeeperFixture.address(guarded), SHARD, "{}").statusCode()).isEqualTo(401);
  }

  @Test
  void healthPortServesStateAndMetricsButNoShards()
      throws Exception {
    try (var plain = HttpClient.newHttpClient()) {
      var health = URI.create("http://127.0.0.1:" + keeper.healthPort() + "/health");
      var request = HttpRequest.newBuilder(health).build();
      assertThat(plain.send(request, HttpResponse.BodyHandlers.ofString()).body()).isEqualTo("{\"state\":\"empty\"}");
      KeeperFixture.post(nexus, base, CONTRIBUTE, shard(1));
      assertThat(plain.send(request, HttpResponse.BodyHandlers.ofString()).body())
          .isEqualTo("{\"state\":\"holds-shard\"}");
      var metrics = plain.send(HttpRequest.newBuilder(health.resolve("/metrics")).build(),
          HttpResponse.BodyHandlers.ofString());
      assertThat(metrics.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4");
      assertThat(metrics.body()).contains("\nspike_log_messages_dropped_total 0\n")
          .endsWith("\nspike_audit_stream_dropped_total 0\n");
      var end = metrics.body().replaceFirst("(?s).*\nspike_svid_expiry_seconds (\\d+)\n.*", "$1");
      assertThat(Instant.ofEpochSecond(Long.parseLong(end))).isBetween(Instant.now(),
          Instant.now().plus(fixture.authority.svidLife()).plusSeconds(1));
      var lifetime = metrics.body().replaceFirst("(?s).*\nspike_svid_lifetime_seconds (\\d+)\n.*", "$1");
      assertThat(Long.parseLong(lifetime)).isBetween(fixture.authority.svidLife().toSeconds(),
          fixture.authority.svidLife().plusHours(1).toSeconds());
      var shard = HttpRequest.newBuilder(health.resolve(SHARD)).POST(HttpRequest.BodyPublishers.ofString("{}")).build();
      assertThat(plain.send(shard, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void becomesReadyAfterReceivingShard() throws Exception {
    try (var plain = HttpClient.newHttpClient()) {
      var ready = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + keeper.healthPort() + "/ready")).build();
      assertThat(plain.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(503);
      KeeperFixture.post(bootstrap, base, CONTRIBUTE, shard(1));
      assertThat(plain.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void shardCountsAsCurrentOnlyOnceClusterConfirmsItsKeyEpoch() {
    byte[] shard = new byte[32];
    shard[0] = 1;
    try (var before = new HeldShards(); var restarted = new HeldShards()) {
      before.contribute(shard, HeldShards.Contributor.NEXUS, false, 1, HeldShards.NO_EPOCH);
      restarted.restoreIfEmpty(before.encodeAll());
      assertThat(restarted.isCurrent()).isFalse();
      restarted.recordRequest(1);
      assertThat(restarted.isCurrent()).isTrue();
      restarted.recordRequest(2);
      restarted.recordRequest(1);
      assertThat(restarted.isCurrent()).isFalse();
      restarted.contribute(shard, HeldShards.Contributor.NEXUS, false, 2, 1);
      assertThat(restarted.isCurrent()).isTrue();
    }
  }

  @Test
  void errorNamesPortInUse() {
    assertThatThrownBy(() -> fixture.keeperAt(keeper.port())).isInstanceOf(IOException.class)
        .hasMessageContaining(":" + keeper.port()).hasMessageContaining("already in use");
  }

  private static String shard(int first) {
    return "{\"shard\":[" + numbers(first) + "]}";
  }

  private static String numbers(int first) {
    return IntStream.range(first, first + 32).mapToObj(String::valueOf).collect(Collectors.joining(","));
  }
}
