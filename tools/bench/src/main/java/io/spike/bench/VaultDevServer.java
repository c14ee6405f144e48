package io.spike.bench;

import io.spike.identity.ExternalTls;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Vault in development mode with TLS, for measuring its clients. It has neither a disk nor an audit log to wait for. */
final class VaultDevServer implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  private final HeldPorts ports = new HeldPorts();
  private final int port;
  private final String token = UUID.randomUUID().toString();
  private final Path directory;
  private final BackgroundProcess process;

  /** @param directory an empty directory for the certificates and the log; the caller removes it */
  VaultDevServer(Path program, Path directory) throws IOException {
    this.directory = directory;
    this.port = ports.next();
    ProcessBuilder server = new ProcessBuilder(program.toString(), "server", "-dev", "-dev-tls", "-dev-no-store-token",
        "-dev-tls-cert-dir=" + directory, "-dev-root-token-id=" + token, "-dev-listen-address=127.0.0.1:" + port);
    VaultProgram.isolateEnvironment(server.environment());
    this.process = new BackgroundProcess("Vault", server, directory.resolve("server.log"));
  }

  /** Waits until the server is ready, and returns a client with the root token. */
  KvClient connect() throws BenchException, IOException, InterruptedException {
    process.awaitContent(directory.resolve("server.log"), "Development mode should NOT be used", START_TIMEOUT);
    return new KvClient(ExternalTls.context(authority(), null, Map.of()), List.of(port), token, 0);
  }

  String address() {
    return "https://127.0.0.1:" + port;
  }

  Path authority() {
    return directory.resolve("vault-ca.pem");
  }

  @Override
  public void close() {
    process.close();
    ports.close();
  }
}
