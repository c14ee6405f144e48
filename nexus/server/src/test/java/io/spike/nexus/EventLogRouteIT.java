package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.merkle.TreeHash;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The event log as an operator sees it. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class EventLogRouteIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String LOG = "/v1/audit/log";

  private RawHttps node;

  @BeforeEach
  void client(TestCluster cluster) {
    node = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private long write(String target, String body) throws Exception {
    Response response = node.post(target, body);
    assertThat(response.status()).isEqualTo(200);
    return Long.parseLong(response.header("X-Spike-Position").substring(2));
  }

  private LogAnswer log(String body) throws Exception {
    Response response = node.post(LOG, body);
    assertThat(response.status()).isEqualTo(200);
    return LogCodecs.ANSWER.decode(response.body().getBytes(UTF_8));
  }

  private static void awaitRecorded(TestCluster cluster) {
    for (int i = 0; i < 3; i++) {
      int each = i;
      TestCluster.await("all access records are in the log", () -> cluster.node(each).journalBacklog().bytes() == 0);
    }
  }

  private Map<String, LogEntry.Access> accessRecords(long from, String requests) throws Exception {
    return log("{\"from\":" + from + ",\"kind\":\"AccessRecorded\"}").entries().stream()
        .flatMap(entry -> entry.accesses().stream())
        .filter(access -> access.request().startsWith(requests))
        .collect(Collectors.toMap(LogEntry.Access::request, access -> access));
  }

  @Test
  void entryShowsMetadataButNoValue(TestCluster cluster) throws Exception {
    long written = write(SECRETS, "{\"path\":\"tenants/logged/a\",\"values\":{\"v\":\"canary-value\"}}");
    long destroyed = write(SECRETS + "?action=destroy", "{\"path\":\"tenants/logged/a\",\"versions\":[1]}");

    String body = "{\"from\":" + written + ",\"to\":" + written + "}";
    assertThat(node.post(LOG, body).body()).doesNotContain("canary-value");
    LogEntry entry = log(body).entries().getFirst();
    assertThat(entry.position()).hasToString("1." + written);
    assertThat(entry.kind()).isEqualTo("SecretWritten");
    assertThat(entry.tenantName()).isEqualTo("logged");
    assertThat(entry.version()).isEqualTo(1);
    assertThat(entry.facts()).isEqualTo("keeps 10");
    LogEntry.Descriptor descriptor = Objects.requireNonNull(entry.descriptor());
    assertThat(descriptor.actor()).isEqualTo(TestCluster.SUPERUSER);
    assertThat(descriptor.path()).isEqualTo("a");
    assertThat(descriptor.address()).isEqualTo("127.0.0.1");
    byte[] stored = cluster.node(cluster.leader()).store().log().entryBytes(written).orElseThrow();
    assertThat(entry.size()).isEqualTo(stored.length);
    assertThat(entry.leaf()).isEqualTo(HexFormat.of().formatHex(TreeHash.leaf(stored)));
    assertThat(entry.parts()).extracting(LogEntry.Part::part, LogEntry.Part::kept)
        .contains(org.assertj.core.groups.Tuple.tuple(1, true), org.assertj.core.groups.Tuple.tuple(2, false));
    LogEntry end = log("{\"from\":" + destroyed + ",\"kind\":\"SecretDestroyed\"}").entries().getFirst();
    assertThat(end.facts()).isEqualTo("versions 1, values of entries " + written);
    assertThat(end.previous()).isEqualTo(written);
  }

  @Test
  void destroyEntryReferencesValueEntryJustWrittenThroughAnotherNode(TestCluster cluster) throws Exception {
    RawHttps leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    for (int version = 1; version <= 20; version++) {
      String position = leader.post(SECRETS, "{\"path\":\"just\",\"values\":{}}").header("X-Spike-Position");
      long destroyed = write(SECRETS + "?action=destroy", "{\"path\":\"just\",\"versions\":[" + version + "]}");
      assertThat(log("{\"from\":" + destroyed + ",\"to\":" + destroyed + "}").entries().getFirst().facts())
          .isEqualTo("versions " + version + ", values of entries " + position.substring(2));
    }
  }

  @Test
  void paginationReturnsEveryEntryOnce() throws Exception {
    long newest = write(SECRETS, "{\"path\":\"paged\",\"values\":{}}");
    List<Long> seen = new ArrayList<>();
    for (long next = 1; next <= newest;) {
      LogAnswer page = log("{\"from\":" + next + ",\"to\":" + Math.min(newest, next + 6) + "}");
      page.entries().forEach(entry -> seen.add(entry.position().sequence()));
      next = page.next();
    }
    assertThat(seen).hasSize((int) newest).isSorted().doesNotHaveDuplicates().startsWith(1L).endsWith(newest);
    LogAnswer pastEnd = log("{\"from\":99999999}");
    assertThat(pastEnd.entries()).isEmpty();
    assertThat(pastEnd.next()).isEqualTo(99999999);
  }

  @Test
  void encryptionAuditRecordsAreVisibleOnlyToCallersTenant(TestCluster cluster) throws Exception {
    write(SECRETS, "{\"path\":\"tenants/ciphered/a\",\"values\":{}}");
    write("/v1/acl/policy",
        "{\"name\":\"ciphered\",\"spiffeidPattern\":\"^spiffe://spike\\\\.ist/tenant/ciphered/app$\","
            + "\"pathPattern\":\"^spike/system/cipher/exec$\",\"permissions\":[\"execute\"]}");
    String app = "spiffe://spike.ist/tenant/ciphered/app";
    assertThat(cluster.client(1, app).post("/v1/cipher/encrypt", "{}", "X-Spike-Request-Id: ciphered-1").status())
        .isEqualTo(200);
    assertThat(node.post("/v1/cipher/encrypt", "{}").status()).isEqualTo(200);
    awaitRecorded(cluster);
    RawHttps pilot = cluster.client(cluster.follower(), "spiffe://spike.ist/spike/pilot/scope/tenants/ciphered");
    LogAnswer seen = LogCodecs.ANSWER
        .decode(pilot.post(LOG, "{\"kind\":\"AccessRecorded\"}").body().getBytes(UTF_8));
    LogEntry entry = seen.entries().getFirst();
    assertThat(seen.entries()).hasSize(1);
    assertThat(entry.tenantName()).isEqualTo("ciphered");
    assertThat(entry.facts()).startsWith("access records 1 to 1 of nexus-2, started 20");
    LogEntry.Access access = entry.accesses().getFirst();
    assertThat(entry.accesses()).hasSize(1);
    assertThat(access.actor()).isEqualTo(app);
    assertThat(access.request()).isEqualTo("ciphered-1");
    assertThat(access.policy()).isEqualTo("policy ciphered version 1");
    assertThat(access.operation()).isEqualTo("cipher encrypt");
  }

  @Test
  void policyAndLogReadsAreRecorded(TestCluster cluster) throws Exception {
    // Otherwise this read of the log could be aggregated with those of the previous test.
    awaitRecorded(cluster);
    long written = write("/v1/acl/policy", "{\"name\":\"looked-at\",\"spiffeidPattern\":\"^spiffe://a/b$\","
        + "\"pathPattern\":\"^looked/at$\",\"permissions\":[\"read\"]}");
    Map<String, String> bodies = Map.of(
        "/v1/acl/policy?action=get", "{\"id\":\"looked-at\"}",
        "/v1/acl/policy?action=list", "{}",
        "/v1/acl/history", "{\"name\":\"looked-at\"}",
        "/v1/acl/explain", "{\"spiffeid\":\"spiffe://a/b\",\"path\":\"looked/at\",\"action\":\"read\"}",
        "/v1/acl/lint", "{}",
        LOG, "{\"from\":" + written + "}",
        "/v1/audit/prove", "{\"sequence\":" + written + "}");
    for (Map.Entry<String, String> each : bodies.entrySet()) {
      assertThat(node.post(each.getKey(), each.getValue(), "X-Spike-Request-Id: looks-" + each.getKey()).status())
          .as(each.getKey()).isEqualTo(200);
    }
    awaitRecorded(cluster);

    Map<String, String> subjects = accessRecords(written, "looks-").values().stream()
        .collect(Collectors.toMap(LogEntry.Access::operation, LogEntry.Access::path));
    assertThat(subjects).containsExactlyInAnyOrderEntriesOf(Map.of("policy get", "looked-at", "policy list",
        "spike/system/acl", "policy history", "looked-at", "policy explain", "looked/at", "policy lint",
        "spike/system/acl", "log read", LOG, "entry prove", "/v1/audit/prove"));
  }

  @Test
  void tailingLogDoesNotAuditReadsOfItsOwnAuditRecords(TestCluster cluster) throws Exception {
    awaitRecorded(cluster);
    long written = write(SECRETS, "{\"path\":\"followed\",\"values\":{}}");
    node.post(LOG, "{\"from\":" + written + "}", "X-Spike-Request-Id: follows-news");
    awaitRecorded(cluster);
    String own = node.post(LOG, "{\"from\":" + written + ",\"kind\":\"AccessRecorded\"}",
        "X-Spike-Request-Id: follows-own").body();
    assertThat(own).contains("follows-news");
    node.post(LOG, "{\"kind\":\"Checkpointed\"}", "X-Spike-Request-Id: follows-heads");
    node.post(LOG, "{\"from\":99999999}", "X-Spike-Request-Id: follows-nothing");
    awaitRecorded(cluster);

    assertThat(accessRecords(written, "follows-")).containsOnlyKeys("follows-news");
  }

  @Test
  void logRejectsOutsidersAndBadFilters(TestCluster cluster) throws Exception {
    assertThat(cluster.client(cluster.follower(), TestCluster.OUTSIDER).post(LOG, "{}").status()).isEqualTo(401);
    Response unknown = node.post(LOG, "{\"kind\":\"SecretRead\"}");
    assertThat(unknown.status()).isEqualTo(400);
    assertThat(unknown.header("X-Spike-Message")).startsWith("kind must be one of Initialized, ShardsDistributed, ");
    assertThat(node.post(LOG, "{\"from\":-1}").header("X-Spike-Message")).isEqualTo("from must not be negative");
  }
}
