package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.ExternalTls;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.HeldPorts;
import io.spike.identity.dev.IssuedSvid;
import io.spike.identity.dev.Pem;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Vault or OpenBao nodes configured like a SPIKE cluster: Raft storage, TLS with a P-256 certificate, and an audit log.
 * Requests go to the active node, to which the others would forward them.
 */
final class VaultKvCluster implements VaultApiCluster {

  static final String NAME = "Vault";

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private final Path program;
  private final Path directory;
  private final int nodes;
  private final int valueBytes;
  private final HeldPorts reservedPorts = new HeldPorts();
  /** The API ports of all nodes, then their cluster ports. */
  private final List<Integer> ports;
  /** The cluster ports as the other nodes reach them. */
  private final List<Integer> advertisedPorts = new ArrayList<>();
  private final SSLContext tls;
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final Thread shutdownHook = new Thread(() -> processes.forEach(Process::destroyForcibly), "stop-vault");
  private String unsealKey = "";
  private String token = "none";
  private volatile @Nullable KvClient activeClient;

  /** @param directory an empty directory for data and logs; the caller removes it */
  VaultKvCluster(Path program, Path directory, int nodes, int valueBytes) throws IOException {
    this(program, directory, nodes, valueBytes, new DelayedNetwork(Duration.ZERO));
  }

  /** The nodes reach each other through {@code network}. */
  VaultKvCluster(Path program, Path directory, int nodes, int valueBytes, DelayedNetwork network) throws IOException {
    this.nodes = nodes;
    this.program = program;
    this.directory = directory;
    this.valueBytes = valueBytes;
    this.ports = reservedPorts.next(2 * nodes);
    for (int port : ports.subList(nodes, 2 * nodes)) {
      advertisedPorts.add(network.routeTo(port));
    }
    DevAuthority authority = DevAuthority.create(DevAuthority.DEFAULT_TRUST_DOMAIN, Duration.ofDays(1));
    // Certificates for Nexus IDs are also valid for localhost.
    IssuedSvid server = authority.issue(new SpiffeId(authority.trustDomain(), "/spike/nexus"));
    Files.writeString(directory.resolve("cert.pem"), Pem.of(server.chain()));
    Files.writeString(directory.resolve("key.pem"), Pem.of(server.key()));
    this.tls = ExternalTls.context(Files.writeString(directory.resolve("ca.pem"), Pem.of(authority.x509Bundle())), null,
        Map.of());
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** Returns what {@code program version} prints; throws unless it is Vault or OpenBao. */
  static String version(Path program) throws BenchException, IOException, InterruptedException {
    Process process = new ProcessBuilder(program.toString(), "version").redirectError(Redirect.DISCARD).start();
    try {
      process.getOutputStream().close();
      if (process.waitFor(TIMEOUT) && process.exitValue() == 0) {
        String version = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (version.startsWith("Vault v") || version.startsWith("OpenBao v")) {
          return version;
        }
      }
    } finally {
      process.destroyForcibly();
    }
    throw new BenchException("'" + program + " version' does not report Vault or OpenBao; name either with --against");
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int nodes() {
    return nodes;
  }

  @Override
  public boolean supports(KvWorkload workload) {
    return workload != KvWorkload.MTLS_CONNECT && workload != KvWorkload.MTLS_CONNECT_P256;
  }

  @Override
  public void start() throws BenchException, IOException, InterruptedException {
    for (int node = 0; node < nodes; node++) {
      launch(node);
    }
    if (unsealKey.isEmpty()) {
      initialize();
    } else {
      for (int node = 0; node < nodes; node++) {
        unseal(node);
      }
    }
    activeClient = client(retry(this::findActiveNode));
  }

  @Override
  public Client client() {
    return Objects.requireNonNull(activeClient);
  }

  private void launch(int node) throws IOException {
    Path config = Files.writeString(directory.resolve(node + ".hcl"), """
        storage "raft" { path = "%1$s" node_id = "node-%2$d" }
        listener "tcp" {
          address = "127.0.0.1:%3$d"
          cluster_address = "127.0.0.1:%4$d"
          tls_cert_file = "%5$s/cert.pem"
          tls_key_file = "%5$s/key.pem"
        }
        api_addr = "https://localhost:%3$d"
        cluster_addr = "https://127.0.0.1:%6$d"
        disable_mlock = true
        # For OpenBao, which otherwise refuses to enable an audit device through the API. Vault ignores it.
        unsafe_allow_api_audit_creation = true
        """.formatted(Files.createDirectories(dataDirectory(node)), node, ports.get(node),
        ports.get(nodes + node), directory, advertisedPorts.get(node)));
    ProcessBuilder server = new ProcessBuilder(program.toString(), "server", "-config", config.toString());
    VaultProgram.isolateEnvironment(server.environment());
    processes.add(server.redirectErrorStream(true).redirectOutput(directory.resolve(node + ".log").toFile()).start());
  }

  private void initialize() throws BenchException, IOException, InterruptedException {
    String keys = put(0, "sys/init", "{\"secret_shares\":1,\"secret_threshold\":1}");
    unsealKey = field(keys, "\"keys\":\\[");
    token = field(keys, "\"root_token\":");
    unseal(0);
    put(0, "sys/mounts/secret", "{\"type\":\"kv\",\"options\":{\"version\":\"2\"}}");
    put(0, "sys/audit/file",
        "{\"type\":\"file\",\"options\":{\"file_path\":\"" + directory.resolve("audit.log") + "\"}}");
    client(0).createKeyAndRole();
    String authority = Files.readString(directory.resolve("ca.pem")).replace("\n", "\\n");
    for (int node = 1; node < nodes; node++) {
      put(node, "sys/storage/raft/join", "{\"leader_api_addr\":\"https://localhost:" + ports.getFirst()
          + "\",\"leader_ca_cert\":\"" + authority + "\"}");
      unseal(node);
    }
    // New nodes become voters after about ten seconds. Until then, writes would not wait for replication.
    retry(() -> {
      String servers = call(0, "GET", "sys/storage/raft/configuration", "");
      if (Pattern.compile("\"voter\":true").matcher(servers).results().count() < nodes) {
        throw new IOException("not all nodes are voters");
      }
      return servers;
    });
  }

  private void unseal(int node) throws BenchException, InterruptedException {
    put(node, "sys/unseal", "{\"key\":\"" + unsealKey + "\"}");
  }

  /** The node that is active and has loaded the mount. */
  private int findActiveNode() throws IOException {
    for (int node = 0; node < nodes; node++) {
      if (call(node, "GET", "sys/leader", "").contains("\"is_self\":true")) {
        call(node, "GET", "secret/config", "");
        return node;
      }
    }
    throw new IOException("no node is active");
  }

  @Override
  public Path dataDirectory(int node) {
    return directory.resolve("data-" + node);
  }

  @Override
  public KvClient client(int node) {
    return new KvClient(tls, List.of(ports.get(node)), token, valueBytes);
  }

  private String put(int node, String path, String body) throws BenchException, InterruptedException {
    return retry(() -> call(node, "PUT", path, body));
  }

  private String call(int node, String method, String path, String body) throws IOException {
    KvClient client = client(node);
    try {
      return client.call(method, "/v1/" + path, body);
    } catch (IOException e) {
      throw new IOException(path + ": " + e.getMessage(), e);
    } finally {
      client.disconnect();
    }
  }

  /** A setup step that fails until the nodes are ready for it. */
  @FunctionalInterface
  private interface Attempt<T> {
    T run() throws IOException;
  }

  private <T> T retry(Attempt<T> attempt) throws BenchException, InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        return attempt.run();
      } catch (IOException e) {
        if (System.nanoTime() - end > 0 || !processes.stream().allMatch(Process::isAlive)) {
          throw new BenchException(program + " did not start (" + e.getMessage() + "); " + lastLogLine(), e);
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    }
  }

  private String lastLogLine() {
    try {
      List<String> lines = new ArrayList<>(Files.readAllLines(directory.resolve("0.log")));
      lines.removeIf(String::isBlank);
      return lines.isEmpty() ? "it printed nothing" : "its last message: " + lines.getLast();
    } catch (IOException e) {
      return "cannot read its log: " + e.getMessage();
    }
  }

  private static String field(String json, String prefixPattern) throws IOException {
    Matcher found = Pattern.compile(prefixPattern + "\"([^\"]+)\"").matcher(json);
    if (!found.find()) {
      throw new IOException("the init response contains no keys");
    }
    return found.group(1);
  }

  @Override
  public void stop() {
    // Acknowledged writes are on disk, so a graceful shutdown is not needed.
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
    processes.clear();
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return processes.stream().map(Process::toHandle);
  }

  @Override
  public void close() {
    stop();
    reservedPorts.close();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }
}
