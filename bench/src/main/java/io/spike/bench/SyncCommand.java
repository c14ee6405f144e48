package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretLocation;
import io.spike.api.SecretType;
import io.spike.api.TenantRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.bench.command.BenchSubcommand;
import io.spike.bench.command.Programs;
import io.spike.cli.line.CommandException;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.dev.ControlClient;
import io.spike.testkit.process.KubeApiServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** {@code spike bench sync}: the latency and memory of the controller that copies secrets into Kubernetes Secrets. */
final class SyncCommand extends BenchSubcommand {

  private static final String CONTROLLER_SPIFFE_ID = "spiffe://spike.ist/spike/sync";
  private static final String NAME = "bench";
  private static final String SECRETS_URL = "/api/v1/namespaces/bench/secrets";
  private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]+)\"");
  private static final SecretAttributes ATTRIBUTES = new SecretAttributes(SecretType.KUBERNETES, "",
      Map.of("app", NAME), Map.of(), null, null);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int MIN_VALUE_BYTES = 16;
  private static final double MAX_P99_MILLIS = 1000;
  private static final double MAX_MEMORY_MIB = 256;

  /** By base64 value: completes with the time at which the watch of Secrets reported it. */
  private final Map<String, CompletableFuture<Long>> pendingUpdates = new ConcurrentHashMap<>();
  private int secretCount;
  private int changes;
  private int valueBytes;
  private long lastValue;

  @Override
  public Command command() {
    return Command.named("sync", "",
        "Measure the sync controller between a new cluster and a new Kubernetes API server.",
        "Latency is from the start of a write until a watch of Secrets reports it, one change at a time. Direct updates",
        "of a Secret alternate with the changes. Exits with 8 unless p99 is under 1 s and peak memory under 256 MiB.",
        "Requires etcd and kube-apiserver on PATH.")
        .with(Flag.value("N", "number of Secrets", "--secrets").withDefault(1000))
        .with(Flag.value("N", "number of changes to measure", "--changes").withDefault(1000))
        .with(Flag.value("N", "size of a value in bytes", "--value-bytes").withDefault(256));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secretCount = requirePositiveFlag(given, "--secrets");
    changes = requirePositiveFlag(given, "--changes");
    valueBytes = given.number("--value-bytes");
    if (valueBytes < MIN_VALUE_BYTES)
      throw CommandException.usage("--value-bytes must be at least " + MIN_VALUE_BYTES + ".");
  }

  @Override
  public int call() throws Exception {
    requireOnPath("etcd");
    requireOnPath("kube-apiserver");
    printProgress("starting a cluster and a Kubernetes API server");
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        KubeApiServer kubernetes = new KubeApiServer(cluster.directory());
        SpikeClient spike = SpikeClient.open(cluster.settings());
        ControlClient devControl = ControlClient.connect(cluster.devFile().orElseThrow())) {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
      kubernetes.start();
      spike.tenants().create(TenantRequest.of(NAME));
      Path kubeconfig = authorize(spike, kubernetes);
      Stream<String> events = kubernetes.watch(SECRETS_URL);
      Thread.ofPlatform().daemon().start(() -> consumeWatchEvents(events));
      printProgress("writing " + secretCount + " secrets");
      List<CompletableFuture<Long>> copies = writeAll(spike);
      long start = System.nanoTime();
      Process controller = startController(cluster,
          devControl.request("as", CONTROLLER_SPIFFE_ID).getFirst().getFirst(), kubeconfig);
      try {
        var _ = controller.onExit()
            .thenRun(() -> pendingUpdates.values().forEach(copy -> copy.completeExceptionally(new IOException())));
        print("start of the controller until all %d Secrets exist: %.1f s", secretCount,
            (awaitLastUpdate(copies) - start) / 1e9);
        return measure(spike, kubernetes, controller);
      } catch (ExecutionException | TimeoutException e) {
        throw new BenchException("the controller did not copy a secret; its log ends with:\n"
            + String.join("\n", Files.readAllLines(log(cluster)).reversed().stream().limit(10).toList().reversed()), e);
      } finally {
        controller.destroyForcibly().waitFor();
      }
    }
  }

  private static void requireOnPath(String program) throws BenchException {
    if (Programs.onPath(program).isEmpty())
      throw new BenchException(program + " is not on PATH; '. scripts/test-tools.sh' installs it");
  }

  /** Returns the controller's kubeconfig. It uses a service account, because administrators bypass the API server's flow control. */
  private static Path authorize(SpikeClient spike, KubeApiServer kubernetes) throws IOException, InterruptedException {
    spike.putPolicy(
        new PutPolicyRequest("sync", "^" + CONTROLLER_SPIFFE_ID.replace(".", "\\.") + "$", "^tenants/bench/.*$",
            List.of("read"), OptionalLong.empty()));
    String token = kubernetes.serviceAccountToken(NAME, "sync", kubernetes.url());
    kubernetes.create("/apis/rbac.authorization.k8s.io/v1/namespaces/bench/rolebindings", """
        {"metadata":{"name":"sync"},"roleRef":{"kind":"ClusterRole","name":"cluster-admin"},
         "subjects":[{"kind":"ServiceAccount","name":"sync","namespace":"bench"}]}""");
    kubernetes.create(SECRETS_URL, "{\"metadata\":{\"name\":\"direct\"}}");
    return kubernetes.kubeconfig(token);
  }

  private static Process startController(Cluster cluster, String socket, Path kubeconfig)
      throws BenchException, IOException {
    DevFile dev = cluster.devFile().orElseThrow();
    ProcessBuilder builder = new ProcessBuilder(Bench.launcher().toString(), "sync", "--addr",
        String.join(",", dev.addresses()), "--socket",
        socket, "--cluster", NAME, "--bindings", "bench=bench", "--namespace", NAME, "--health-port", "0");
    TemporaryCluster.isolateEnvironment(builder.environment());
    builder.environment().keySet().removeIf(name -> name.startsWith("KUBERNETES_"));
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    return builder.redirectErrorStream(true).redirectOutput(log(cluster).toFile()).start();
  }

  private static Path log(Cluster cluster) {
    return cluster.directory().resolve("sync.log");
  }

  private int measure(SpikeClient spike, KubeApiServer kubernetes, Process controller) throws Exception {
    long start = System.nanoTime();
    print("first change until all %d Secrets are updated: %.1f s", secretCount,
        (awaitLastUpdate(writeAll(spike)) - start) / 1e9);
    Histogram synced = new Histogram(3);
    Histogram direct = new Histogram(3);
    for (int i = 0; i < changes; i++) {
      start = System.nanoTime();
      synced.recordValue(awaitLastUpdate(List.of(write(spike, i % secretCount))) - start);
      start = System.nanoTime();
      direct.recordValue(awaitLastUpdate(List.of(writeDirectly(kubernetes))) - start);
    }
    double peak = peakMebibytes(controller);
    print("change to update, %d changes: p50 %.1f ms, p99 %.1f ms", changes, millis(synced, 50), millis(synced, 99));
    print("direct update of a Secret: p50 %.1f ms, p99 %.1f ms", millis(direct, 50), millis(direct, 99));
    print("ratio to a direct update: p50 %.2f, p99 %.2f", millis(synced, 50) / millis(direct, 50),
        millis(synced, 99) / millis(direct, 99));
    print("peak resident memory of the controller: %.0f MiB", peak);
    return millis(synced, 99) < MAX_P99_MILLIS && peak < MAX_MEMORY_MIB ? Bench.OK : Bench.THRESHOLD_MISSED;
  }

  private List<CompletableFuture<Long>> writeAll(SpikeClient spike) {
    List<CompletableFuture<Long>> copies = new ArrayList<>();
    for (int i = 0; i < secretCount; i++) {
      copies.add(write(spike, i));
    }
    return copies;
  }

  private CompletableFuture<Long> write(SpikeClient spike, int number) {
    String value = nextValue();
    CompletableFuture<Long> seen = expectValue(value);
    spike.call(SecretEndpoints.WRITE_TYPED,
        new WriteTypedRequest(new SecretLocation(NAME, NAME, NAME, "secret-" + number).path(), ATTRIBUTES,
            ("{\"value\":\"" + value + "\"}").getBytes(UTF_8), "", null, null));
    return seen;
  }

  private CompletableFuture<Long> writeDirectly(KubeApiServer kubernetes) throws Exception {
    String value = nextValue();
    CompletableFuture<Long> seen = expectValue(value);
    int status = kubernetes
        .send("PUT", SECRETS_URL + "/direct",
            "{\"metadata\":{\"name\":\"direct\"},\"stringData\":{\"value\":\"" + value + "\"}}")
        .statusCode();
    if (status != 200)
      throw new BenchException("a direct update of a Secret failed with status " + status);
    return seen;
  }

  private String nextValue() {
    return String.format(Locale.ROOT, "%0" + valueBytes + "d", ++lastValue);
  }

  private CompletableFuture<Long> expectValue(String value) {
    return pendingUpdates.computeIfAbsent(Base64.getEncoder().encodeToString(value.getBytes(UTF_8)),
        _ -> new CompletableFuture<>());
  }

  private void consumeWatchEvents(Stream<String> events) {
    try (events) {
      events.forEach(event -> {
        Matcher value = VALUE.matcher(event);
        CompletableFuture<Long> seen = value.find() ? pendingUpdates.remove(value.group(1)) : null;
        if (seen != null)
          seen.complete(System.nanoTime());
      });
    } catch (UncheckedIOException e) {
      pendingUpdates.values().forEach(seen -> seen.completeExceptionally(e));
    }
  }

  /** Returns the time at which the last one was seen. */
  private static long awaitLastUpdate(List<CompletableFuture<Long>> updates)
      throws InterruptedException, ExecutionException, TimeoutException {
    long last = Long.MIN_VALUE;
    for (CompletableFuture<Long> update : updates) {
      last = Math.max(last, update.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }
    return last;
  }

  private static double millis(Histogram latencies, double percentile) {
    return latencies.getValueAtPercentile(percentile) / 1e6;
  }

  private static double peakMebibytes(Process process) throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0).findFirst().orElseThrow();
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void print(String format, Object... values) {
    out().println(String.format(Locale.ROOT, format, values));
  }
}
