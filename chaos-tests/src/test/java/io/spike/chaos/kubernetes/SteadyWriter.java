package io.spike.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretValues;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.SvidSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Writes one new secret after another, from a pod that is not part of the release, and reports each result to the test. So it outlives
 * the release's pods, and its writes can be checked in another release.
 */
final class SteadyWriter {

  private static final String ACKNOWLEDGED = "acknowledged ";
  private static final String FAILED = "failed ";
  private static final String MAX_GAP = "max gap ";

  private final Pods pods;
  private final Shell.Script script;

  private SteadyWriter(Pods pods, Shell.Script script) {
    this.pods = pods;
    this.script = script;
  }

  /** Returns once writes succeed. */
  static SteadyWriter start(Pods pods) throws Exception {
    pods.run(
        """
            spec=$(kubectl -n spike get deploy/spike-pilot -o jsonpath='{.spec.template.spec}')
            kubectl -n spike create -f - <<< '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "writer"}, "spec": '"$spec}"
            kubectl -n spike wait pod/writer --for=condition=Ready --timeout=5m
            """);
    return startIn(pods, "-n spike writer -c pilot", "steady/");
  }

  /** Like {@link #start}, in an existing pod, which is given as arguments of {@code kubectl exec}. */
  static SteadyWriter startIn(Pods pods, String pod, String folder) throws Exception {
    SteadyWriter writer = new SteadyWriter(pods, PodProgram.start(pods, pod, Program.class, "write " + folder));
    writer.awaitProgress();
    return writer;
  }

  /** The paths of the writes that were acknowledged so far. */
  List<String> acknowledged() {
    return results(ACKNOWLEDGED);
  }

  List<String> failures() {
    return results(FAILED);
  }

  private List<String> results(String prefix) {
    String output = script.output();
    return output.substring(0, output.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length())).toList();
  }

  void awaitProgress() {
    int before = acknowledged().size();
    Pods.eventually()
        .untilAsserted(() -> assertThat(acknowledged().size()).as(script::output).isGreaterThan(before + 5));
  }

  void stop() {
    script.finish();
    System.out.printf("kubernetes: %d writes acknowledged, %d failed, at most %s ms between two acknowledgments%n",
        acknowledged().size(), failures().size(), maxPause().toMillis());
  }

  /** The longest time between two acknowledgments. Call it after {@link #stop}. */
  Duration maxPause() {
    return Duration.ofMillis(Long.parseLong(results(MAX_GAP).getFirst()));
  }

  /** Checks that writes still succeed, stops, and reads every acknowledged write back. */
  void stopAndVerify() throws Exception {
    awaitProgress();
    stop();
    verify("spike", acknowledged());
  }

  /** Asserts that the release in this namespace stores each of these writes exactly once. */
  void verify(String namespace, List<String> paths) throws Exception {
    verify(pods, "-n " + namespace + " deploy/spike-pilot", paths);
  }

  static void verify(Pods pods, String pod, List<String> paths) throws Exception {
    Shell.Script check = PodProgram.start(pods, pod, Program.class, "verify");
    check.send(String.join(" ", paths));
    assertThat(check.finish()).contains("verified " + paths.size() + "\n");
    System.out.printf("kubernetes: %d writes read back%n", paths.size());
  }

  /** Runs in the pod. */
  static final class Program {

    private static final Duration PAUSE = Duration.ofMillis(200);

    private Program() {}

    static void main(String[] arguments) throws Exception {
      try (SvidSource identity = PodProgram.openIdentity();
          SpikeClient client = SpikeClient.open(PodProgram.settings(identity))) {
        if (arguments[0].equals("write")) {
          writeUntilEndOfInput(client, arguments[1]);
        } else {
          verify(client, List.of(IO.readln().split(" ")));
        }
      }
    }

    private static void writeUntilEndOfInput(SpikeClient client, String folder) throws InterruptedException {
      Thread input = Thread.ofPlatform().daemon().start(IO::readln);
      long previous = System.nanoTime();
      long maxGap = 0;
      for (int i = 0; !input.join(PAUSE); i++) {
        String path = folder + i;
        try (SecretValues values = SecretValues.of(Map.of("path", path))) {
          client.put(path, values);
          IO.println(ACKNOWLEDGED + path);
          maxGap = i == 0 ? 0 : Math.max(maxGap, System.nanoTime() - previous);
          previous = System.nanoTime();
        } catch (SpikeException e) {
          IO.println(FAILED + path + ": " + e.getMessage());
        }
      }
      IO.println(MAX_GAP + Duration.ofNanos(maxGap).toMillis());
    }

    private static void verify(SpikeClient client, List<String> paths) {
      for (String path : paths) {
        try (SecretValues values = client.get(path)) {
          assertThat(values).as(path).isNotNull().extracting(found -> found.text("path")).isEqualTo(path);
        }
        assertThat(client.metadata(path, 0).versions().keySet()).as(path).containsExactly(1L);
      }
      IO.println("verified " + paths.size());
    }
  }
}
