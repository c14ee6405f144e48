package io.spike.bench.bare;

import io.spike.client.ClientSettings;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs {@link BareServer}, an mTLS server with a no-op handler, in a separate process as a baseline for our nodes.
 * Thread-safe.
 */
public final class NoOpServerProcess implements AutoCloseable {

  private static final SpiffeId SERVER_ID = SpiffeId.parse("spiffe://spike.ist/spike/nexus/bare");
  private static final SpiffeId CLIENT_ID = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");
  private static final Duration CERTIFICATE_LIFETIME = Duration.ofHours(12);

  private final Path socket;
  private final DevWorkloadApi workloadApi;
  private final SvidSource identity;
  private final Process server;
  private final ClientSettings settings;

  private NoOpServerProcess(Path socket, DevWorkloadApi workloadApi, SvidSource identity, Process server,
      ClientSettings settings) {
    this.socket = socket;
    this.workloadApi = workloadApi;
    this.identity = identity;
    this.server = server;
    this.settings = settings;
  }

  /**
   * Starts the server with its own CA and waits until it listens.
   *
   * @param directory for its Workload API socket
   * @param valueBytes length of the value in each response
   * @throws IOException if it does not start
   */
  public static NoOpServerProcess start(Path directory, int valueBytes) throws IOException {
    DevWorkloadApi workloadApi = DevWorkloadApi
        .start(DevAuthority.create(SERVER_ID.trustDomain(), CERTIFICATE_LIFETIME), true);
    Process server = null;
    boolean succeeded = false;
    try {
      Path socket = Files.createTempDirectory(directory.toAbsolutePath(), "bare-").resolve("api.sock");
      workloadApi.listen(socket, Registrations.everyone(SERVER_ID));
      server = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-XX:+UseSerialGC", "-Xmx512m",
          "-Dlogback.configurationFile=io/spike/bench/logback.xml",
          "-cp", System.getProperty("java.class.path"), BareServer.class.getName(), "unix://" + socket,
          Integer.toString(valueBytes))
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      SvidSource identity = workloadApi.authority().svidSource(CLIENT_ID);
      ClientSettings settings = ClientSettings.of(List.of("https://127.0.0.1:" + readPort(server)), identity,
          peer -> peer.equals(SERVER_ID));
      succeeded = true;
      return new NoOpServerProcess(socket, workloadApi, identity, server, settings);
    } finally {
      if (!succeeded) {
        if (server != null) {
          server.destroy();
        }
        workloadApi.close();
      }
    }
  }

  private static String readPort(Process server) throws IOException {
    BufferedReader output = new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
    String line = output.readLine();
    if (line == null) {
      throw new IOException("the bare server did not start");
    }
    return line;
  }

  /** The server address and client identity. */
  public ClientSettings settings() {
    return settings;
  }

  public ProcessHandle process() {
    return server.toHandle();
  }

  @Override
  public void close() throws IOException {
    identity.close();
    server.destroyForcibly().onExit().join();
    workloadApi.close();
    Files.deleteIfExists(socket);
    Files.delete(socket.resolveSibling(""));
  }
}
