package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Operation;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.entry.Entry;
import io.spike.store.projection.DecryptedDescriptor;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An unauthorized caller gets SPIKE's 401, and the denial is recorded in the log. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class Invariant07DenialsRecordedIT {

  private static final Set<Operation> OPEN_TO_ALL = EnumSet.of(Operation.HEALTH_READ, Operation.CHECKPOINT_READ,
      Operation.SECRET_NAMES, Operation.WATCH, Operation.LOGIN, Operation.LOGIN_OPTIONS, Operation.TOKEN_CHANGE,
      Operation.CAPABILITIES_READ, Operation.ACCESS_START, Operation.OFFLINE_COPY);

  /** Filters by caller, because the cluster is shared and aggregates of earlier tests can arrive late. */
  private static List<AuditEvent.AccessDenied> denialsSince(EventStore store, long sequence, String actorPrefix) {
    List<AuditEvent.AccessDenied> denials = new ArrayList<>();
    for (long at = sequence + 1; at <= store.state().sequence(); at++) {
      if (store.log().entry(at).map(Entry::event).orElseThrow() instanceof AuditEvent.AccessDenied denial
          && store.history().descriptor(at).orElseThrow().actor().startsWith(actorPrefix)) {
        denials.add(denial);
      }
    }
    return denials;
  }

  private static List<DecryptedDescriptor> descriptorsSince(EventStore store, long sequence, String actor) {
    return LongStream.rangeClosed(sequence + 1, store.state().sequence())
        .filter(at -> store.log().entry(at).map(Entry::event).orElseThrow() instanceof AuditEvent.AccessDenied)
        .mapToObj(at -> store.history().descriptor(at).orElseThrow())
        .filter(descriptor -> descriptor.actor().equals(actor)).toList();
  }

  @Test
  @Tag("core")
  void denialIsRecordedBeforeResponding401(TestCluster cluster)
      throws Exception {
    RawHttps outsider = cluster.client(cluster.leader(), TestCluster.OUTSIDER + "/one");
    EventStore store = cluster.leaderStore();
    long before = store.state().sequence();

    Response put = outsider.post("/v1/store/secrets", "{\"path\":\"a\",\"values\":{}}");
    assertThat(denialsSince(cluster.leaderStore(), before, TestCluster.OUTSIDER + "/one")).hasSize(1);
    Response get = outsider.post("/v1/store/secrets?action=get", "{\"path\":\"a\"}");
    Response list = outsider.post("/v1/store/secrets?action=list", "{}");
    Response verify = outsider.post("/v1/bootstrap/verify", "{}");
    Response nodes = outsider.get("/v1/cluster");

    assertThat(put.status()).isEqualTo(401);
    assertThat(put.body()).isEqualTo("{\"err\":\"access_unauthorized\"}");
    assertThat(get.status()).isEqualTo(401);
    assertThat(get.body()).isEqualTo("{\"data\":null,\"err\":\"access_unauthorized\"}");
    assertThat(list.body()).isEqualTo("{\"keys\":null,\"err\":\"access_unauthorized\"}");
    assertThat(verify.body()).isEqualTo("{\"hash\":\"\",\"err\":\"access_unauthorized\"}");
    assertThat(nodes.status()).isEqualTo(401);
    assertThat(denialsSince(cluster.leaderStore(), before, TestCluster.OUTSIDER + "/one")).hasSize(5);
  }

  @Test
  @Tag("core")
  void everyProtectedRouteDeniesAndAuditsUnauthorizedCaller(TestCluster cluster) throws Exception {
    EventStore store = cluster.leaderStore();
    List<SpikeRoute<?>> routes = cluster.node(cluster.leader()).spikeApi().routes().stream()
        .filter(route -> !OPEN_TO_ALL.contains(route.operation())).toList();
    assertThat(routes).hasSizeGreaterThan(6);
    for (SpikeRoute<?> route : routes) {
      // Use one caller per route, since a caller's denials beyond ten per second are aggregated.
      String id = TestCluster.OUTSIDER + "/all/" + routes.indexOf(route);
      RawHttps outsider = cluster.client(cluster.leader(), id);
      long before = store.state().sequence();
      String target = Routes.withAction(route.path(), route.action());
      Response response = route.requiresOctetStream()
          ? outsider.octets(target, new byte[]{1})
          : route.method().equals("GET") ? outsider.get(target) : outsider.post(target, "{}");

      assertThat(response.status()).as(target).isEqualTo(401);
      assertThat(response.body()).as(target).contains("\"err\":\"access_unauthorized\"");
      assertThat(response.header("X-Spike-Message")).as("no reason").isEqualTo("permission denied");
      assertThat(denialsSince(cluster.leaderStore(), before, TestCluster.OUTSIDER + "/all/")).as(target).isNotEmpty();
      List<DecryptedDescriptor> descriptors = descriptorsSince(cluster.leaderStore(), before, id);
      assertThat(descriptors).as(target).hasSize(1);
      assertThat(descriptors.getFirst().operation()).as(target).isEqualTo(route.operation().auditName());
      assertThat(descriptors.getFirst().policy()).as(target)
          .matches("no policy allows [a-z]+|not of role /spike/[a-z/]+");
    }
    assertThat(routes).as("includes a route with a binary body").anyMatch(route -> route.requiresOctetStream());
  }

  @Test
  void jsonSyntaxIsCheckedBeforePermissionsAndFieldsAfter(TestCluster cluster) throws Exception {
    RawHttps outsider = cluster.client(cluster.leader(), TestCluster.OUTSIDER + "/two");

    assertThat(outsider.post("/v1/store/secrets", "{\"path\":\"no such path\"}").status()).isEqualTo(401);
    assertThat(outsider.post("/v1/store/secrets", "{").status()).isEqualTo(400);
    assertThat(outsider.post("/v1/nowhere", "{}").status()).isEqualTo(400);
  }

  @Test
  void denialFloodIsAggregatedWithoutLoss(TestCluster cluster) throws Exception {
    // On a busy machine, the handshakes can spread the first requests so far that they are no flood.
    int calls = 60;
    int entries = calls;
    for (int round = 0; round < 5 && entries == calls; round++) {
      entries = countEntriesOfFlood(cluster, calls);
    }
    assertThat(entries).isLessThan(calls);
  }

  private int countEntriesOfFlood(TestCluster cluster, int calls) throws Exception {
    RawHttps outsider = cluster.client(cluster.leader(), TestCluster.OUTSIDER + "/flood");
    EventStore store = cluster.leaderStore();
    long before = store.state().sequence();
    List<Thread> callers = new ArrayList<>();
    for (int i = 0; i < calls; i++) {
      callers.add(Thread.ofVirtual().start(() -> {
        try {
          outsider.post("/v1/store/secrets?action=get", "{\"path\":\"tenants/none/x\"}");
        } catch (java.io.IOException e) {
          throw new java.io.UncheckedIOException(e);
        }
      }));
    }
    for (Thread caller : callers) {
      caller.join();
    }

    TestCluster.await("all denials are recorded",
        () -> denialsSince(cluster.leaderStore(), before, TestCluster.OUTSIDER + "/flood").stream()
            .mapToInt(AuditEvent.AccessDenied::count).sum() == calls);
    return denialsSince(cluster.leaderStore(), before, TestCluster.OUTSIDER + "/flood").size();
  }

  @Test
  void followerRecordsDenials(TestCluster cluster) throws Exception {
    RawHttps outsider = cluster.client(cluster.follower(), TestCluster.OUTSIDER + "/three");
    EventStore store = cluster.leaderStore();
    long before = store.state().sequence();

    assertThat(outsider.post("/v1/store/secrets?action=delete", "{\"path\":\"a\"}").status()).isEqualTo(401);
    assertThat(denialsSince(cluster.leaderStore(), before, TestCluster.OUTSIDER + "/three")).hasSize(1);
  }
}
