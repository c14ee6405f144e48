package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.nexus.RawHttps.Response;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every cipher call and secret read is in the log exactly once, even if the node that served it restarts. */
@Tag("faults")
class Invariant07AccessesRecordedIT {

  private static final String ENCRYPT = "/v1/cipher/encrypt";
  private static final String DECRYPT = "/v1/cipher/decrypt";
  private static final String GET = "/v1/store/secrets?action=get";

  @TempDir
  Path data;
  private final List<String> requestIds = new ArrayList<>();

  private String id(String what) {
    requestIds.add(what + "-" + requestIds.size());
    return Headers.REQUEST_ID + ": " + requestIds.getLast();
  }

  private void sendRequests(TestCluster cluster, int node) throws Exception {
    RawHttps client = cluster.client(node, TestCluster.SUPERUSER);
    assertThat(client.post(ENCRYPT, "{\"plaintext\":\"c3Bpa2U=\"}", id("json")).status()).isEqualTo(200);
    byte[] blob = client.octets(ENCRYPT, new byte[100_000], id("large")).bytes();
    assertThat(client.octets(DECRYPT, blob, id("large")).bytes()).hasSize(100_000);
    byte[] small = client.octets(ENCRYPT, "spike".getBytes(UTF_8), id("octets")).bytes();
    assertThat(client.octets(DECRYPT, small, id("octets")).body()).isEqualTo("spike");
    for (String id : List.of("read", "read")) {
      assertThat(client.post(GET, "{\"path\":\"recorded\"}", id(id)).status()).isEqualTo(200);
    }
    assertThat(client.post(GET, "{\"path\":\"recorded\",\"version\":7}", id("none")).status()).isEqualTo(404);
    small[20] ^= 1;
    assertThat(client.octets(DECRYPT, small, id("wrong")).status()).isEqualTo(400);
  }

  private static List<LogEntry> recorded(TestCluster cluster) throws Exception {
    List<LogEntry> entries = new ArrayList<>();
    RawHttps client = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    for (long next = 1, newest = 1; next <= newest;) {
      Response response = client.post("/v1/audit/log", "{\"from\":" + next + ",\"kind\":\"AccessRecorded\"}");
      assertThat(response.status()).isEqualTo(200);
      LogAnswer page = LogCodecs.ANSWER.decode(response.body().getBytes(UTF_8));
      entries.addAll(page.entries());
      next = page.next();
      newest = page.newest();
    }
    return entries;
  }

  private static void awaitAllRecorded(TestCluster cluster) {
    for (int i = 0; i < 3; i++) {
      int node = i;
      TestCluster.await("the access records of node " + i + " answered is in the log",
          () -> cluster.node(node).journalBacklog().bytes() == 0);
    }
  }

  @Test
  void secretReadsAndEncryptionCallsAreAuditedExactlyOnce() throws Exception {
    try (
        TestCluster cluster = TestCluster.ready(data, 3, Map.of("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE", "1000000"))) {
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/store/secrets",
          "{\"path\":\"recorded\",\"values\":{}}").status()).isEqualTo(200);
      for (int i = 0; i < 3; i++) {
        sendRequests(cluster, i);
      }
      // Stop the node right after use, and then again without a quorum, so that its records wait for the next start.
      int node = cluster.follower();
      sendRequests(cluster, node);
      cluster.stop(node);
      cluster.restart(node);
      cluster.awaitServing();
      sendRequests(cluster, node);
      for (int i = 0; i < 3; i++) {
        if (i != node) {
          cluster.stop(i);
        }
      }
      RawHttps alone = cluster.client(node, TestCluster.SUPERUSER);
      assertThat(alone.post(ENCRYPT, "{}", id("alone"), Headers.CONSISTENCY + ": local").status()).isEqualTo(200);
      cluster.stop(node);
      for (int i = 0; i < 3; i++) {
        cluster.restart(i);
      }
      cluster.awaitServing();
      awaitAllRecorded(cluster);

      List<LogEntry> entries = recorded(cluster);
      List<LogEntry.Access> accesses = entries.stream().flatMap(entry -> entry.accesses().stream())
          .filter(access -> access.operation().startsWith("cipher ") || access.operation().equals("secret get"))
          .toList();
      // Repeated reads share a record, which has the ID of the first.
      UnaryOperator<String> counted = request -> request.startsWith("read") ? "read" : request;
      assertThat(accesses).extracting(LogEntry.Access::request).doesNotHaveDuplicates().isSubsetOf(requestIds);
      assertThat(accesses.stream()
          .flatMap(access -> Stream.generate(access::request).limit(Math.max(1, access.count()))).map(counted))
          .containsExactlyInAnyOrderElementsOf(requestIds.stream().map(counted).toList());
      assertThat(accesses).allSatisfy(access -> {
        assertThat(access.actor()).isEqualTo(TestCluster.SUPERUSER);
        boolean read = access.operation().equals("secret get");
        assertThat(access.path()).isEqualTo(read ? "recorded" : "spike/system/cipher/exec");
        assertThat(access.version()).isEqualTo(access.request().startsWith("read") ? 1 : 0);
        assertThat(access.policy()).isNotEmpty();
        assertThat(access.address()).isEqualTo("127.0.0.1");
        assertThat(access.outcome()).isEqualTo(access.request().startsWith("wrong")
            ? "decryption failed"
            : access.request().startsWith("none") ? "api_not_found" : "");
      });
      Map<String, List<Long>> numbers = entries.stream().collect(Collectors.groupingBy(
          entry -> entry.facts().replaceFirst("access records \\d+ to \\d+ of ", ""),
          Collectors.flatMapping(entry -> entry.accesses().stream().map(LogEntry.Access::number),
              Collectors.toList())));
      assertThat(numbers).as("three nodes, one of which started twice").hasSize(4);
      assertThat(numbers.values()).allSatisfy(
          ofStart -> assertThat(ofStart).startsWith(1L).isSorted().endsWith((long) ofStart.size()));
    }
  }
}
