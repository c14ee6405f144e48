package io.spike.chaos.kubernetes;

import io.spike.testkit.process.Spike;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes of the cluster that {@code scripts/kubernetes.sh --zones} starts, and the pods on them. Nodes are numbered. */
record Zones(Pods pods) {
  /** Runs a command of scripts/test/kube-cluster.sh. */
  void control(String command, Object... arguments) {
    pods.run("'%s' %s \"$SPIKE_TEST_ZONES\" %s".formatted(Spike.root().resolve("scripts/test/kube-cluster.sh"), command,
        Stream.of(arguments).map(String::valueOf).collect(Collectors.joining(" "))));
  }

  /** Starts a superuser's pod on every node. A DaemonSet's pods stay during a drain. */
  void installClients() {
    pods.run(
        """
            spec=$(kubectl -n spike get cronjob/spike-pilot -o jsonpath='{.spec.jobTemplate.spec.template.spec}')
            kubectl patch --local -f - -o json -p '{"spec": {"template": {"spec": {"restartPolicy": "Always", "containers":
              [{"name": "pilot", "image": "'"$REPOSITORY:$TAG"'", "command": ["sleep", "infinity"]}]}}}}' <<END | kubectl -n spike create -f -
            {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "client"}, "spec": {
              "selector": {"matchLabels": {"app": "client"}}, "template": {"metadata": {"labels": {"app": "client"}}, "spec": $spec}}}
            END
            kubectl -n spike rollout status daemonset/client --timeout=3m
            """);
  }

  /** The client's pod, as arguments of {@code kubectl exec}. */
  String clientOn(int node) {
    return "-n spike " + podOn(node, "app=client");
  }

  String nexusOn(int node) {
    return podOn(node, Pods.NEXUS);
  }

  private String podOn(int node, String selector) {
    return pods.run(
        "kubectl -n spike get pods -l %s --field-selector spec.nodeName=node-%d -o jsonpath='{.items[0].metadata.name}'"
            .formatted(selector, node));
  }

  /** Runs the CLI in the client's pod, which is quicker than the plugin's new pod for each command. */
  String spikeOn(int node, String arguments) {
    return pods.run("kubectl exec " + clientOn(node) + " -- spike " + arguments);
  }

  void awaitNotReady(int node) {
    pods.run("kubectl wait node/node-" + node + " --for=condition=Ready=Unknown --timeout=2m");
  }
}
