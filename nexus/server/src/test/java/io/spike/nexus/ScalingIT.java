package io.spike.nexus;

import static io.spike.testkit.InProcessCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.KubeApiServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Membership follows a StatefulSet on a real API server. The test cluster has no nexus-0, so it has one node fewer than the replicas. */
@Tag("clients")
class ScalingIT {

  private static final String STATEFULSETS = "/apis/apps/v1/namespaces/spike/statefulsets";

  @Test
  void surplusNodesVoteUntilRemovedAndRejoinOverOldData(@TempDir Path data, @TempDir Path kube) throws Exception {
    try (KubeApiServer server = new KubeApiServer(kube)) {
      server.start();
      Map<String, String> variables = createStatefulSet(server, kube);
      try (TestCluster cluster = TestCluster.ready(data, 3, variables)) {
        // An ordinary restart does not wait.
        cluster.node(0).awaitRemoval();
        cluster.stop(0);

        scale(server, "2");
        Thread stopping = Thread.ofVirtual().start(cluster.node(2)::awaitRemoval);
        awaitWarning(cluster, "without a healthy quorum");
        assertThat(stopping.isAlive()).isTrue();
        assertThat(cluster.node(1).raft().members()).hasSize(3);

        cluster.restart(0);
        await("nexus-3 has exited", () -> cluster.halts().containsKey(2));
        stopping.interrupt();
        await("nexus-2 knows that it was removed", () -> Files.exists(data.resolve("nexus-2/raft/removed")));
        Awaitility.await("nexus-2 keeps running until its pod stops it").during(Duration.ofSeconds(2))
            .until(() -> !cluster.halts().containsKey(1));
        stopping = Thread.ofVirtual().start(cluster.node(1)::awaitRemoval);
        Awaitility.await("nexus-2 has exited").atMost(PodHalt.SIGNAL_TIMEOUT.dividedBy(2))
            .until(() -> cluster.halts().containsKey(1));
        stopping.interrupt();
        assertThat(cluster.node(0).raft().members()).containsExactly("nexus-1");

        scale(server, "3");
        cluster.restart(1);
        await("nexus-2 has rejoined", () -> cluster.node(1).raft().members().equals(Set.of("nexus-1", "nexus-2")));
        cluster.awaitServing();
        assertThat(data.resolve("nexus-2/store.replaced")).doesNotExist();

        scale(server, "0");
        awaitWarning(cluster, "must be a number of nodes");
        assertThat(cluster.node(0).raft().members()).hasSize(2);
      }
    }
  }

  private static void awaitWarning(TestCluster cluster, String text) {
    await(text, () -> cluster.node(cluster.leader()).state().status().problems().contains(text));
  }

  private static Map<String, String> createStatefulSet(KubeApiServer server, Path credentials) throws Exception {
    Files.writeString(credentials.resolve("token"), server.serviceAccountToken("spike", "nexus", server.url()) + "\n");
    Files.writeString(credentials.resolve("ca.crt"), server.caBundle());
    server.create("/apis/rbac.authorization.k8s.io/v1/namespaces/spike/roles",
        """
            {"metadata": {"name": "nexus"}, "rules": [{"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get"]}]}""");
    server.create("/apis/rbac.authorization.k8s.io/v1/namespaces/spike/rolebindings", """
        {"metadata": {"name": "nexus"}, "roleRef": {"kind": "Role", "name": "nexus"},
         "subjects": [{"kind": "ServiceAccount", "name": "nexus", "namespace": "spike"}]}""");
    server.create(STATEFULSETS,
        """
            {"metadata": {"name": "nexus", "annotations": {"spike.ist/nexus-replicas": "4"}},
             "spec": {"replicas": 0, "selector": {"matchLabels": {"app": "nexus"}}, "template": {
               "metadata": {"labels": {"app": "nexus"}}, "spec": {"containers": [{"name": "nexus", "image": "spike"}]}}}}""");
    return Map.of("SPIKE_NEXUS_STATEFULSET", server.url() + STATEFULSETS + "/nexus",
        "SPIKE_NEXUS_KUBERNETES_CREDENTIALS", credentials.toString());
  }

  private static void scale(KubeApiServer server, String replicas) throws Exception {
    assertThat(server.send("PATCH", STATEFULSETS + "/nexus", """
        {"metadata": {"annotations": {"spike.ist/nexus-replicas": "%s"}}}""".formatted(replicas)).statusCode())
        .isEqualTo(200);
  }
}
