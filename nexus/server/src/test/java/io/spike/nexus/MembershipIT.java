package io.spike.nexus;

import static io.spike.nexus.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.MemberDetails;
import io.spike.api.MembersAnswer;
import io.spike.api.wire.Codecs;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator grows a cluster from one node to three and removes the first, without downtime. */
@Tag("faults")
class MembershipIT {

  private static List<MemberDetails> members(TestCluster cluster, int node) {
    try {
      RawHttps.Response response = cluster.client(node, TestCluster.SUPERUSER).get("/v1/cluster/members");
      MembersAnswer members = Codecs.of(MembersAnswer.class).decode(response.body().getBytes(StandardCharsets.UTF_8));
      return members.members();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<String> states(TestCluster cluster, int node) {
    return members(cluster, node).stream().map(member -> member.name() + " " + member.state()).toList();
  }

  private static String metrics(TestCluster cluster, int node) {
    URI address = URI.create("http://127.0.0.1:" + cluster.node(node).healthPort().orElseThrow() + "/metrics");
    try (InputStream text = address.toURL().openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RawHttps.Response change(TestCluster cluster, int node, String action, String name)
      throws IOException {
    return cluster.client(node, TestCluster.SUPERUSER).post("/v1/cluster/members?action=" + action,
        "{\"node\":\"" + name + "\"}");
  }

  private static void put(TestCluster cluster, int node, String path) throws IOException {
    assertThat(cluster.client(node, TestCluster.SUPERUSER)
        .post("/v1/store/secrets", "{\"path\":\"" + path + "\",\"values\":{\"k\":\"v\"}}").status()).isEqualTo(200);
  }

  @Test
  void nodesJoinAndLeaveWithAuditTrail(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.withOneFounder(data, 3)) {
      put(cluster, 0, "before");
      assertThat(change(cluster, 0, "add", "nexus-2").status()).isEqualTo(409);
      await("a metric reports that the Keepers share a zone",
          () -> metrics(cluster, 0).contains("\nspike_zone_indispensable 1.0\n"));

      for (int i = 1; i < 3; i++) {
        String name = "nexus-" + (i + 1);
        cluster.start(i);
        await(name + " asks to join", () -> states(cluster, 0).contains(name + " asking"));
        assertThat(cluster.client(i, TestCluster.SUPERUSER).get("/v1/cluster/members").status()).isEqualTo(503);
        assertThat(change(cluster, 0, "add", name).status()).isEqualTo(200);
        await(name + " votes", () -> states(cluster, 0).contains(name + " voter"));
        cluster.awaitServing();
      }
      assertThat(states(cluster, 2)).containsExactlyInAnyOrder("nexus-1 voter", "nexus-2 voter", "nexus-3 voter");

      await("the preferred zone leads", () -> cluster.leader() == 2);
      // Remove the first node, although it is the seed in the configuration of the others.
      RawHttps.Response removed = change(cluster, 1, "remove", "nexus-1");
      assertThat(removed.status()).isEqualTo(200);
      assertThat(removed.body()).doesNotContain("warning");
      await("nexus-1 has exited", () -> cluster.halts().containsKey(0));
      put(cluster, 2, "after");
      assertThat(states(cluster, 1)).containsExactlyInAnyOrder("nexus-2 voter", "nexus-3 voter");
      assertThat(change(cluster, 1, "remove", "nexus-9").status()).isEqualTo(409);
      assertThat(cluster.client(1, TestCluster.SUPERUSER).post("/v1/audit/log", "{\"kind\":\"MemberChanged\"}").body())
          .contains("node nexus-2 joins", "node nexus-3 joins", "node nexus-1 leaves", TestCluster.SUPERUSER);
    }
  }

  @ParameterizedTest
  @CsvSource({"true,true", "false,false"})
  @Tag("nightly")
  void removedNodeLosesNoAccessRecords(boolean leader, boolean throughItself, @TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      int removed = (cluster.leader() + (leader ? 0 : 1)) % 3;
      int other = (removed + 1) % 3;
      put(cluster, other, "read");
      AtomicInteger served = new AtomicInteger();
      RawHttps reader = cluster.client(removed, TestCluster.SUPERUSER);
      Thread reads = Thread.ofPlatform().start(() -> readUntilUnavailable(reader, served));
      await("reads are served", () -> served.get() > 20);

      // The removed node may exit before it has responded.
      try {
        change(cluster, throughItself ? removed : other, "remove", "nexus-" + (removed + 1));
      } catch (IOException e) {
        assertThat(throughItself).as(e.toString()).isTrue();
      }
      await("the node has exited", () -> cluster.halts().containsKey(removed));
      reads.interrupt();
      reads.join();

      put(cluster, other, "after");
      EventStore store = cluster.leaderStore();
      assertThat(LongStream.rangeClosed(1, store.state().sequence()).mapToObj(store.log()::requireEntry)
          .flatMap(entry -> LoggedRecords.of(store, entry))
          .filter(record -> record.path().equals("read"))
          .mapToLong(AccessRecord::count).sum()).isGreaterThanOrEqualTo(served.get());
    }
  }

  @Test
  void removingStoppedNodeWarnsAndReportsAuditGap(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      int leader = cluster.leader();
      int stopped = cluster.follower();
      put(cluster, leader, "tenants/acme/db");
      cluster.stop(stopped);

      assertThat(change(cluster, leader, "remove", "nexus-" + (stopped + 1)).body())
          .contains("could not commit its pending access records");
      assertThat(new AuditCaller(cluster, cluster.client(leader, TestCluster.SUPERUSER))
          .uses("{'path':'tenants/acme/db'}").gaps()).extracting(AuditGap::tenant).contains("acme");
    }
  }

  private static void readUntilUnavailable(RawHttps client, AtomicInteger served) {
    try {
      while (!Thread.interrupted()) {
        if (client.post("/v1/store/secrets?action=get", "{\"path\":\"read\"}").status() == 200) {
          served.incrementAndGet();
        }
      }
    } catch (IOException _) {
      // The node has exited.
    }
  }
}
