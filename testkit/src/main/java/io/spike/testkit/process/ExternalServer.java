package io.spike.testkit.process;

import static org.awaitility.Awaitility.await;

import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A third-party server from PATH, on loopback. */
public final class ExternalServer implements AutoCloseable {

  private final Process process;

  private ExternalServer(Process process) {
    this.process = process;
  }

  /** Starts it with {@code home} as its home and working directory, and waits until it listens on {@code port}. */
  public static ExternalServer start(Path home, int port, String... command) throws IOException {
    Path log = home.resolve(command[0] + ".out");
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true)
        .redirectOutput(log.toFile());
    builder.environment().put("HOME", home.toString());
    Process process = Prerequisites.start(builder);
    try {
      await().atMost(Duration.ofSeconds(30)).ignoreExceptions().failFast(() -> !process.isAlive())
          .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    } catch (RuntimeException e) {
      process.destroyForcibly();
      throw new IOException(command[0] + " does not listen: " + Files.readString(log), e);
    }
    return new ExternalServer(process);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
