package io.spike.bench;

import io.spike.bench.bare.BareHttp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A baseline that shows the cost of HTTP and mTLS alone: a server with a no-op handler gets the same requests as the
 * cluster. Thread-safe.
 */
final class BareSubject implements AutoCloseable {

  /** Its key in reports. */
  static final String KEY = "bare-http";

  private static final byte[] SMALL = "{}".getBytes(StandardCharsets.US_ASCII);

  private final Path directory;
  private final BareHttp bare;
  private final SharedConnections connections;
  private final Secrets secrets;
  private final int valueBytes;

  private BareSubject(Path directory, BareHttp bare, int valueBytes, int connections) throws BenchException {
    this.directory = directory;
    this.bare = bare;
    this.connections = new SharedConnections(bare.settings(), bare.settings()::addresses, connections);
    this.secrets = new Secrets(valueBytes);
    this.valueBytes = valueBytes;
  }

  /** Starts the server for this number of client connections. */
  static BareSubject start(Path directory, int valueBytes, int connections) throws BenchException {
    try {
      return new BareSubject(directory, BareHttp.start(directory, valueBytes), valueBytes, connections);
    } catch (IOException e) {
      throw new BenchException("the bare server cannot be measured: " + e.getMessage(), e);
    }
  }

  /** Every request gets a secret of the same size in response. */
  Subject subject(Scenario scenario) {
    return new Subject(KEY, "bare server of our HTTP stack, mTLS", switch (scenario) {
      case CONNECT -> connect();
      case READ -> this::get;
      default -> () -> secrets.write(Access.over(connections));
    }, () -> Stream.of(bare.process()), directory);
  }

  private void get() throws IOException, BenchException {
    if (connections.post(Access.GET, SMALL).length < valueBytes)
      throw new IllegalStateException("the bare server sent an unexpected response");
  }

  private Load.Operation connect() {
    FreshConnections fresh = new FreshConnections(bare.settings(), bare.settings().addresses().getFirst());
    return () -> fresh.post("/", SMALL);
  }

  @Override
  public void close() throws BenchException {
    connections.close();
    try {
      bare.close();
    } catch (IOException e) {
      throw new BenchException("the bare server cannot be stopped: " + e.getMessage(), e);
    }
  }
}
