package io.spike.bench;

import io.spike.bench.bare.NoOpServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A baseline that shows the cost of HTTP and mTLS alone: a server with a no-op handler gets the same requests as the
 * cluster. Thread-safe.
 */
final class NoOpHttpBaseline implements AutoCloseable {

  /** Its key in reports. */
  static final String REPORT_KEY = "bare-http";

  private static final byte[] EMPTY_JSON = "{}".getBytes(StandardCharsets.US_ASCII);

  private final Path directory;
  private final NoOpServerProcess server;
  private final SharedConnections connections;
  private final BenchmarkSecrets secrets;
  private final int valueBytes;

  private NoOpHttpBaseline(Path directory, NoOpServerProcess server, int valueBytes, int connections)
      throws BenchException {
    this.directory = directory;
    this.server = server;
    this.connections = new SharedConnections(server.settings(), server.settings()::addresses, connections);
    this.secrets = new BenchmarkSecrets(valueBytes);
    this.valueBytes = valueBytes;
  }

  /** Starts the server for this number of client connections. */
  static NoOpHttpBaseline start(Path directory, int valueBytes, int connections) throws BenchException {
    try {
      return new NoOpHttpBaseline(directory, NoOpServerProcess.start(directory, valueBytes), valueBytes, connections);
    } catch (IOException e) {
      throw new BenchException("the bare server cannot be measured: " + e.getMessage(), e);
    }
  }

  /** Every request gets a secret of the same size in response. */
  SystemUnderTest subject(Scenario scenario) {
    return new SystemUnderTest(REPORT_KEY, "bare server of our HTTP stack, mTLS", switch (scenario) {
      case CONNECT -> newConnectionOperation();
      case READ -> this::get;
      default -> () -> secrets.write(SecretAccess.overHttp(connections));
    }, () -> Stream.of(server.process()), directory);
  }

  private void get() throws IOException, BenchException {
    if (connections.post(SecretAccess.GET_ROUTE, EMPTY_JSON).length < valueBytes)
      throw new IllegalStateException("the bare server sent an unexpected response");
  }

  private LoadGenerator.Operation newConnectionOperation() {
    FreshConnections freshConnections = new FreshConnections(server.settings(),
        server.settings().addresses().getFirst());
    return () -> freshConnections.post("/", EMPTY_JSON);
  }

  @Override
  public void close() throws BenchException {
    connections.close();
    try {
      server.close();
    } catch (IOException e) {
      throw new BenchException("the bare server cannot be stopped: " + e.getMessage(), e);
    }
  }
}
