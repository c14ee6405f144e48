package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.line.CommandException;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.HeldPorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Runs {@code spike} in this JVM with given arguments, environment and standard input, and captures its output. */
final class Shell {

  private static final SpiffeId PILOT = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");

  /** A port without a listener, reserved for the life of this JVM. */
  static final URI UNREACHABLE = unreachableAddress();

  record Result(int exitCode, String out, String err) {}

  final Map<String, String> environment = new HashMap<>();
  final AtomicInteger connections = new AtomicInteger();
  byte[] input = new byte[0];
  /** Runs when a command first reads its input, as while a person looks at a prompt. */
  Runnable beforeInput = () -> {};
  boolean terminal;
  /** Simulates a closed pipe on standard output. */
  boolean stdoutClosed;
  Path directory = Path.of("/");
  private final Connector connector;

  Shell(Connector connector) {
    this.connector = new Connector() {

      @Override
      public SpikeClient connect(Console console, GlobalOptions options) throws CommandException {
        connections.incrementAndGet();
        return connector.connect(console, options);
      }

      @Override
      public SpikeClient connectLongRunning(Console console, GlobalOptions options) throws CommandException {
        connections.incrementAndGet();
        return connector.connectLongRunning(console, options);
      }
    };
  }

  private static URI unreachableAddress() {
    try {
      return URI.create("https://127.0.0.1:" + new HeldPorts().next());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Connects every client to {@code address} as a superuser, without a Workload API. */
  static Shell connectedTo(URI address) {
    return connectedTo(() -> address);
  }

  static Shell connectedTo(Supplier<URI> address) {
    return new Shell((_, _) -> {
      try (SvidSource source = FakeNexus.AUTHORITY.svidSource(PILOT)) {
        return SpikeClient.open(ClientSettings.of(List.of(address.get()), source.current(), FakeNexus.NEXUS::equals));
      }
    });
  }

  /** Like {@link #connectedTo(URI)}, but a command's own addresses take precedence. */
  static Shell withDefaultAddress(URI address) {
    return new Shell((_, options) -> {
      try (SvidSource source = FakeNexus.AUTHORITY.svidSource(PILOT)) {
        return SpikeClient.open(ClientSettings.of(
            options.addresses().isEmpty() ? List.of(address) : ClientSettings.parse(options.addresses()),
            source.current(), FakeNexus.NEXUS::equals));
      }
    });
  }

  /** Connects as in production, through contexts and the Workload API. */
  static Shell real() {
    return new Shell(new ContextConnector());
  }

  private static OutputStream closed() {
    try (OutputStream closed = OutputStream.nullOutputStream()) {
      return closed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A console with this shell's environment, and no input or output. */
  Console console() {
    PrintStream discard = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    return new Console(new ByteArrayInputStream(new byte[0]), discard, discard, environment, directory, false,
        connector);
  }

  /** Runs one command; words are separated by single spaces. */
  Result run(String command) {
    return run(command.isEmpty() ? new String[0] : command.split(" "));
  }

  Result run(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream outStream = new PrintStream(stdoutClosed ? closed() : out, false, UTF_8);
    InputStream pause = new InputStream() {
      @Override
      public int read() {
        beforeInput.run();
        return -1;
      }
    };
    Console console = new Console(new SequenceInputStream(pause, new ByteArrayInputStream(input)), outStream,
        new PrintStream(err, true, UTF_8),
        environment, directory, terminal, connector);
    int exitCode = Spike.run(arguments, console);
    outStream.flush();
    return new Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }
}
