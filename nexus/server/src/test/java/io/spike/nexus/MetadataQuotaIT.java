package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.wire.TenantCodecs;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Vault metadata counts against a tenant's limits on secrets and bytes. */
@ExtendWith(SharedCluster.class)
class MetadataQuotaIT {

  private static final String DATA = "{\"data\":{\"a\":\"1\"}}";
  private static final String SMALL = "{\"custom_metadata\":{\"a\":\"1\"}}";
  private static final String LARGE = "{\"custom_metadata\":{\"a\":\"" + "x".repeat(500) + "\"}}";

  private RawHttps leader;
  private RawHttps follower;

  @BeforeEach
  void clients(TestCluster cluster) {
    leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private Map<String, Long> tenant(String action, String name, String limits) throws Exception {
    Response response = leader.post(Routes.TENANTS + action, "{\"name\":\"" + name + "\",\"limits\":{" + limits + "}}");
    assertThat(response.status()).as(response.toString()).isEqualTo(200);
    return TenantCodecs.ANSWER.decode(response.body().getBytes(UTF_8)).tenants().getFirst().use();
  }

  @Test
  void metadataOnlyPathCountsAsOneSecret() throws Exception {
    tenant("", "meta-count", "\"secrets\":2");
    call(leader, 204, "POST", "meta-count/secret/metadata/a", SMALL);
    call(follower, 200, "POST", "meta-count/secret/data/b", DATA);

    assertThat(call(leader, 400, "POST", "meta-count/secret/metadata/c", SMALL).body())
        .contains("limit on secrets: the limit is 2 and current usage is 2");
    assertThat(follower.post("/v1/store/secrets", "{\"path\":\"tenants/meta-count/c\",\"values\":{}}").status())
        .isEqualTo(507);
    call(follower, 200, "POST", "meta-count/secret/data/a", DATA);
    call(leader, 204, "POST", "meta-count/secret/metadata/b", SMALL);
    call(leader, 204, "POST", "meta-count/secret/destroy/a", "{\"versions\":[1]}");
    assertThat(tenant("?action=get", "meta-count", "")).containsEntry("secrets", 2L);

    call(leader, 204, "DELETE", "meta-count/secret/metadata/a", "");
    call(follower, 204, "POST", "meta-count/secret/metadata/c", SMALL);
  }

  @Test
  void metadataAndValuesShareByteLimit() throws Exception {
    tenant("", "meta-bytes", "");
    call(leader, 204, "POST", "meta-bytes/secret/metadata/a", LARGE);
    long used = tenant("?action=get", "meta-bytes", "").getOrDefault("bytes", 0L);
    assertThat(used).isGreaterThan(500);
    tenant("?action=update", "meta-bytes", "\"bytes\":" + used);

    assertThat(call(follower, 400, "POST", "meta-bytes/secret/metadata/b", SMALL).body()).contains("limit on bytes");
    call(follower, 400, "POST", "meta-bytes/secret/data/a", DATA);
    call(follower, 204, "POST", "meta-bytes/secret/metadata/a", LARGE.replace("xx", "yy"));
    call(leader, 204, "POST", "meta-bytes/secret/metadata/a", SMALL);
    call(follower, 200, "POST", "meta-bytes/secret/data/a", DATA);

    Map<String, Long> before = tenant("?action=get", "meta-bytes", "");
    tenant("?action=seal", "meta-bytes", "");
    assertThat(tenant("?action=unseal", "meta-bytes", "")).as("counted again from the log").isEqualTo(before);
  }

  @Test
  void folderQuotaAppliesToMetadataWrites() throws Exception {
    tenant("", "meta-part", "");
    call(leader, 204, "POST", "meta-part/secret/metadata/team/a", SMALL);
    Response limited = leader.post(Routes.TENANT_PARTS + "?action=update",
        "{\"name\":\"meta-part\",\"part\":\"team\",\"limits\":{\"secrets\":1}}");
    assertThat(limited.status()).as(limited.toString()).isEqualTo(200);

    assertThat(call(follower, 400, "POST", "meta-part/secret/metadata/team/b", SMALL).body()).contains("scope team");
    call(follower, 204, "POST", "meta-part/secret/metadata/team-b/b", SMALL);
  }

  @Test
  void retryOfWriteThatExhaustedTenantQuotaSucceeds() throws Exception {
    tenant("", "meta-retry", "");
    call(leader, 204, "POST", "meta-retry/secret/metadata/a", SMALL);
    String put = "{\"path\":\"tenants/meta-retry/a\",\"values\":{}}";
    assertThat(leader.post("/v1/store/secrets", put, "X-Spike-Request-Id: fills").status()).isEqualTo(200);
    tenant("?action=update", "meta-retry", "\"bytes\":" + tenant("?action=get", "meta-retry", "").get("bytes"));

    assertThat(follower.post("/v1/store/secrets", put, "X-Spike-Request-Id: fills").status()).isEqualTo(200);
    assertThat(follower.post("/v1/store/secrets", put).status()).isEqualTo(507);
  }

  @Test
  void concurrentWritesOnOneNodeRespectLimit() throws Exception {
    tenant("", "meta-race", "\"secrets\":3");
    List<Callable<Integer>> writes = IntStream.range(0, 12).<Callable<Integer>>mapToObj(
        i -> () -> leader.text("POST", "/v1/meta-race/secret/metadata/" + i, SMALL).status()).toList();

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(writes)).extracting(Future::resultNow).containsOnly(204, 400)
          .filteredOn(status -> status == 204).hasSize(3);
    }
  }
}
