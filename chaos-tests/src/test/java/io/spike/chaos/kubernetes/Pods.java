package io.spike.chaos.kubernetes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * Runs the manual's commands in the cluster of {@code KUBECONFIG} with the image {@code SPIKE_TEST_IMAGE}, and with the packaged chart
 * {@code SPIKE_TEST_CHART} if that is set. Closing deletes the tests' namespaces.
 */
final class Pods implements AutoCloseable {

  static final String RELEASE = "app.kubernetes.io/name=spike";
  static final String NEXUS = "app.kubernetes.io/component=nexus";
  static final String SERVERS = "app.kubernetes.io/component in (nexus,keeper)";
  static final String DB = "tenants/acme/clusters/prod/namespaces/web/secrets/db";

  private static final String NAMESPACES = "spike spike2 web later spike-minio spike-dedicated";
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```");
  private static final String FUNCTIONS = """
      spike() { kubectl spike -n spike "$@"; }
      helm() {
        local word words=()
        for word in "$@"; do
          [ "$word" != deploy/helm/spike ] || word=${SPIKE_TEST_CHART:-$word}
          words+=("$word")
        done
        command helm "${words[@]}"
      }
      """;

  final Path directory;
  final Shell shell;

  Pods(Path directory) throws Exception {
    // Without this check, kubectl would use whichever cluster the user last selected.
    Prerequisites.require(!System.getenv().getOrDefault("KUBECONFIG", "").isBlank(), "A cluster in KUBECONFIG");
    String image = System.getenv().getOrDefault("SPIKE_TEST_IMAGE", "");
    Prerequisites.require(!image.isBlank(), "An image in SPIKE_TEST_IMAGE");
    assertThat(image).as("SPIKE_TEST_IMAGE, as REPOSITORY:TAG").matches("[^@]+:[\\w.-]+");
    Prerequisites.requireCommand("kubectl", "kubectl", "version", "--client");
    Prerequisites.requireCommand("Helm", "helm", "version");
    this.directory = directory;
    Files.createSymbolicLink(directory.resolve("deploy"), Spike.root().resolve("deploy"));
    int colon = image.lastIndexOf(':');
    shell = new Shell(directory, Map.of("REPOSITORY", image.substring(0, colon), "TAG", image.substring(colon + 1)),
        commands("operations/runbooks.md", "Kubernetes runbooks") + FUNCTIONS);
    // A previous test's namespaces may still be terminating.
    assertThat(run("kubectl get namespace --ignore-not-found -o jsonpath='{..phase}' " + NAMESPACES))
        .as("the namespaces that the tests create and delete must not exist yet: " + NAMESPACES)
        .doesNotContain("Active");
    // Because of Nexus's long grace period, Kubernetes would check again only after five minutes, unless the namespace changes.
    eventually().until(() -> run("""
        for namespace in $(kubectl get namespace --ignore-not-found -o name %s); do
          kubectl annotate --overwrite $namespace retry=$RANDOM || true
        done
        """.formatted(NAMESPACES)).isEmpty());
  }

  String run(String script) {
    return shell.run(script);
  }

  /** The plugin's command in a section of docs/operations/outage.md, which also has the commands for machines. */
  static String outageCommand(String heading) throws IOException {
    return commands("operations/outage.md", heading).lines().filter(line -> line.startsWith("kubectl spike "))
        .findFirst()
        .orElseThrow();
  }

  /** The shell blocks between a heading of a page in docs and the next heading. */
  static String commands(String page, String heading) throws IOException {
    String section = Stream.of(Files.readString(Spike.root().resolve("docs").resolve(page)).split("(?m)^#+ "))
        .filter(text -> text.startsWith(heading + "\n")).findFirst().orElseThrow();
    return BLOCK.matcher(section).results().map(block -> block.group(1)).collect(joining());
  }

  /** Counts each line that does not continue another or belong to a here-document. */
  static long countCommands(String script) {
    return script.replace("\\\n", "").replaceAll("(?s)<<'?EOF'?\n.*?\nEOF", "").lines().filter(line -> !line.isBlank())
        .count();
  }

  List<String> ids(String selector) {
    return List
        .of(run("kubectl -n spike get pods -l '" + selector + "' -o jsonpath='{.items[*].metadata.uid}'").split(" "));
  }

  /** No new pod starts before the last old one has gone, or it could get its keys from that one. */
  void deleteAll() {
    run("""
        kubectl -n spike create quota no-pods --hard=pods=0
        kubectl -n spike delete pod --now -l %s
        kubectl -n spike delete quota no-pods
        kubectl -n spike annotate statefulsets,replicasets --all retry=now
        """.formatted(RELEASE));
  }

  /** Waits until exactly {@code count} Nexus pods exist, and are in this seal state. */
  void awaitNodes(int count, String seal) {
    // Asking Kubernetes first is cheaper than starting the CLI many times.
    eventually().untilAsserted(() -> assertThat(
        run("kubectl -n spike get pods -l " + NEXUS + " -o jsonpath='{..containerStatuses[0].started}'").split(" "))
        .hasSize(count).containsOnly("true"));
    eventually().untilAsserted(() -> assertThat(run("spike status || true").lines())
        .filteredOn(line -> line.matches("spike-nexus-\\d .* " + seal + " .*")).hasSize(count));
  }

  /** Right after a rollout, kubectl can still select the old pod. */
  void awaitPassword(String password) {
    eventually().untilAsserted(() -> assertThat(run("kubectl -n web exec deployment/storefront -- printenv PASSWORD"))
        .isEqualTo(password + "\n"));
  }

  static ConditionFactory eventually() {
    return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(4));
  }

  void printLogs() {
    System.out.println(
        run("""
            set +e
            for namespace in %s; do
              kubectl -n $namespace get pods -o wide
              kubectl -n $namespace get events --field-selector type=Warning
              for pod in $(kubectl -n $namespace get pods -o name); do
                echo "--- $namespace $pod"
                kubectl -n $namespace logs $pod --request-timeout=5s --all-containers --ignore-errors | grep -v '"audit":' | tail -40
              done
            done
            true
            """
            .formatted(NAMESPACES)));
  }

  @Override
  public void close() {
    shell.close();
    run("kubectl delete namespace --ignore-not-found --wait=false " + NAMESPACES);
  }
}
