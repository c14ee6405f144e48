package io.spike.cli.helm;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.HealthAnswer;
import io.spike.api.NodeRole;
import io.spike.api.wire.Codecs;
import io.spike.testkit.process.KubeApiServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The plugin while a zone is down, with real kubectl and a real API server. A wrapper of kubectl stands in for the
 * controllers and for the commands in pods.
 */
@Tag("clients")
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class KubectlPluginZonesIT {

  /** The file "nexus" has the nodes that the scheduler selects, "-" for none. "job" has the fate of the next Job. */
  private static final String KUBECTL = """
      #!/usr/bin/env bash
      set -e
      cd
      PATH=${PATH#*:}
      echo "$*" >> calls
      namespace=$2
      shift 2
      k() { kubectl -n "$namespace" "$@"; }
      set_status() { k patch "$1" --subresource=status --type=merge -p "status: $2"; }
      create_pod() { # name, labels, node
        echo "kind: Pod
      apiVersion: v1
      metadata: {name: $1, labels: {app.kubernetes.io/name: spike, app.kubernetes.io/instance: spike, $2}}
      spec: {nodeName: '${3#-}', serviceAccountName: spike-nexus, terminationGracePeriodSeconds: 0, containers: [{name: a, image: a}]}" |
          k create -f -
      }
      create_pods() { # role, nodes...
        local index=0 node name
        for node in "${@:2}"; do
          name=spike-$1-$((index++))
          create_pod "$name" "app.kubernetes.io/component: $1" "$node"
          case $node in
            -) set_status "pod/$name" '{conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}' ;;
            dead) set_status "pod/$name" '{containerStatuses: [{name: a, started: true, ready: true}]}' ;;
            *) set_status "pod/$name" '{containerStatuses: [{name: a, started: true}]}' ;;
          esac
        done
      }
      case $* in
        create-pods*) create_pods "${@:2}" ;;
        'create -f -')
          job=$(k "$@" -o name)
          case $(cat job; : > job) in
            deleted) k delete "$job" ;;
            dead) create_pod "${job#*/}" "job-name: ${job#*/}" dead ;;
            *) set_status "$job" '{active: 1, ready: 1}' ;;
          esac ;;
        'delete job'*) ;;
        'delete pods'*) k "${@:1:4}" ;;
        *'"replicas": 3'*) k "$@"; create_pods nexus $(< nexus) ;;
        exec*'cat "$0" && rm'*) [ ! -e results ] || { cat results; rm results; } ;;
        exec*'raft export'*) echo exported ab 1 9 > results ;;
        exec*cksum*) cksum < /dev/null ;;
        exec*'backup restore'*) echo restored > results; echo The cluster is restored to position 1.9. ;;
        exec*'operator restore')
          for pod in $(k get pods --field-selector spec.nodeName=live -o name); do
            set_status "$pod" '{conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: a, started: true, ready: true}]}'
          done
          echo unsealed > results
          echo SPIKE is now restored ;;
        exec*'spike status') exit 6 ;;
        exec*/health*) cat health ;;
        exec*) ;;
        *) k "$@" ;;
      esac
      """;

  private KubeApiServer server;
  private Path directory;
  private Helm helm;
  private int releases;

  @BeforeAll
  void startServer(@TempDir Path data) throws Exception {
    Helm.offline(data).run("kubectl get --help").succeeded();
    server = new KubeApiServer(data);
    server.start();
    String node = """
        {"metadata": {"name": "%s"}, "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}""";
    server.create("/api/v1/nodes", node.formatted("live", "True"));
    server.create("/api/v1/nodes", node.formatted("dead", "Unknown"));
  }

  @AfterAll
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void install(@TempDir Path home) throws Exception {
    directory = home;
    releases++;
    helm = new Helm(home, server.kubeconfig());
    assertThat(Files.writeString(home.resolve("kubectl"), KUBECTL).toFile().setExecutable(true)).isTrue();
    Files.createFile(home.resolve("file"));
    Files.createFile(home.resolve("job"));
    Files.createFile(home.resolve("health"));
    server.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + namespace() + "\"}}");
    apply("");
  }

  private void apply(String values) throws Exception {
    Files.writeString(directory.resolve("release.yaml"), helm.release("template", namespace(),
        "-f " + Helm.CHART + "/profiles/enterprise.yaml --set identity.spire.clusterSPIFFEIDs.enabled=false"
            + ",backup.continuous=false,identity.perNamespace=false" + values)
        .succeeded());
    run("kubectl", "apply --server-side --validate=false -f ~/release.yaml").succeeded();
  }

  private String namespace() {
    return "release-" + releases;
  }

  private Helm.Result run(String program, String arguments) throws Exception {
    return helm.run("env PATH=" + directory + ":" + System.getenv("PATH") + " " + program + " -n " + namespace() + " "
        + arguments.replace("~", directory.toString()));
  }

  private Helm.Result plugin(String arguments) throws Exception {
    // The wrapper acts before it returns, so the plugin never needs to wait for long.
    return run(Helm.CHART + "/bin/kubectl-spike", "--timeout 1 " + arguments);
  }

  private void createServers(String nodes, String nodesAfterRestart) throws Exception {
    run("kubectl", "create-pods nexus " + nodes).succeeded();
    run("kubectl", "create-pods keeper " + nodes).succeeded();
    Files.writeString(directory.resolve("nexus"), nodesAfterRestart);
    server.create("/api/v1/namespaces/" + namespace() + "/persistentvolumeclaims",
        """
            {"metadata": {"name": "data-spike-nexus-0", "labels": {"app.kubernetes.io/name": "spike",
              "app.kubernetes.io/instance": "spike", "app.kubernetes.io/component": "nexus"}},
             "spec": {"volumeName": "a", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}""");
  }

  @Test
  void restoreContinuesWithoutPendingPods() throws Exception {
    createServers("live live -", "");
    Helm.Result result = plugin("restore ~/file ~/file");
    assertThat(result.succeeded()).contains("now restored");
    assertThat(result.err()).contains("spike-nexus-2 has no working node", "spike-keeper-2 has no working node");
  }

  @Test
  void quorumRecoveryContinuesWithoutPendingPods() throws Exception {
    createServers("live live -", "live live -");
    assertThat(plugin("recover-quorum ~/survivor ~/file").succeeded()).contains("has recovered");
    assertThat(directory.resolve("calls")).content().contains("exec pod/spike-nexus-0")
        .doesNotContain("exec pod/spike-nexus-2");
  }

  @Test
  void quorumRecoveryChangesNoDataIfQuorumCannotBeScheduled() throws Exception {
    createServers("live live -", "live - -");
    assertThat(plugin("recover-quorum ~/survivor ~/file").failed()).contains("relax 'spread'", "no data was changed");
    assertThat(directory.resolve("calls")).content().doesNotContain("mv /data");
  }

  @Test
  void quorumRecoveryNamesDeadNodesBeforeItStopsPods() throws Exception {
    createServers("live dead dead", "");
    assertThat(plugin("recover-quorum ~/survivor ~/file").failed()).contains("'kubectl delete node dead'");
    assertThat(directory.resolve("calls")).content().doesNotContain("delete pods");
  }

  @Test
  void quorumRecoveryRefusesClusterThatIsUnreadyButHasALeader() throws Exception {
    createServers("live live live", "live live live");
    Files.write(directory.resolve("health"),
        Codecs.of(HealthAnswer.class)
            .encode(new HealthAnswer(true, false, false, NodeRole.LEADER, "spike-nexus-0", null, "1")));

    assertThat(plugin("recover-quorum ~/survivor ~/file").failed()).contains("has a quorum");
    Files.delete(directory.resolve("health"));
    assertThat(plugin("recover-quorum ~/survivor ~/file").failed()).contains("cannot find out");
    assertThat(directory.resolve("calls")).content().doesNotContain("delete pods");
  }

  @Test
  void commandFailsAtOnceIfItsJobIsDeleted() throws Exception {
    Files.writeString(directory.resolve("job"), "deleted");
    assertThat(plugin("status").failed()).contains("was deleted before");
  }

  @Test
  void commandReplacesPodOnDeadNodeAndKeepsExitCode() throws Exception {
    Files.writeString(directory.resolve("job"), "dead");
    Helm.Result result = plugin("--timeout 60 status");
    assertThat(result.err()).contains("node dead has not started");
    assertThat(result.status()).isEqualTo(6);
  }

  @Test
  void commandAvoidsPilotOnDeadNode() throws Exception {
    apply(",pilot.enabled=true");
    run("kubectl", "create-pods pilot dead live").succeeded();
    plugin("whoami").succeeded();
    assertThat(directory.resolve("calls")).content().contains("pod/spike-pilot-1 -- spike whoami");
  }

  @Test
  void rehearsalWithSharedIdentitiesIsRefused() throws Exception {
    assertThat(plugin("restore --rehearsal --dry-run ~/file").failed()).contains("superusers of production");
    apply(",identity.perNamespace=true");
    assertThat(plugin("restore --rehearsal --dry-run ~/file").err()).isEmpty();
  }
}
