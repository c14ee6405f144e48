package io.spike.bench;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A process that writes files. It is killed on {@link #close}, or when the benchmark is interrupted. */
final class BackgroundProcess implements AutoCloseable {

  private final String name;
  private final Path log;
  private final Process process;
  private final Thread shutdownHook;

  BackgroundProcess(String name, ProcessBuilder builder, Path log) throws IOException {
    this.name = name;
    this.log = log;
    this.process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    this.shutdownHook = new Thread(process::destroyForcibly, "stop-" + name);
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  ProcessHandle handle() {
    return process.toHandle();
  }

  /** Returns as soon as the file contains the text, and gives the {@link System#nanoTime} at which it was seen. */
  long awaitContent(Path file, String text, Duration timeout) throws BenchException, IOException, InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    // Polling would either add to the measured time or take the processor from the measured processes.
    try (WatchService events = file.getFileSystem().newWatchService()) {
      file.resolveSibling("").register(events, ENTRY_CREATE, ENTRY_MODIFY);
      while (!Files.exists(file) || !Files.readString(file).contains(text)) {
        if (!process.isAlive() || System.nanoTime() - end > 0) {
          throw new BenchException(name + " did not write " + file + "; its output:\n" + Files.readString(log));
        }
        WatchKey key = events.poll(1, TimeUnit.SECONDS);
        if (key != null) {
          key.pollEvents();
          key.reset();
        }
      }
      return System.nanoTime();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }
}
