package io.spike.bench;

import io.spike.dev.Trees;
import io.spike.testkit.MinioServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A bucket in a MinIO process on loopback. Both are removed afterwards, even if the benchmark is interrupted. */
final class TemporaryBucket implements AutoCloseable {
  private static final String NAME = "backups";

  private final Path directory;
  private final MinioServer server;
  private final Thread shutdownHook = new Thread(this::remove, "stop-minio");

  /** Returns before the server is ready. */
  TemporaryBucket(Path parent) throws IOException {
    directory = Files.createTempDirectory(parent, "bucket-");
    server = new MinioServer(directory.resolve("minio"), NAME);
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /** For other files, which are removed with the bucket. */
  Path directory() {
    return directory;
  }

  String url() {
    return urlAt(server.port());
  }

  String urlThrough(DelayedNetwork network) throws IOException {
    return urlAt(network.routeTo(server.port()));
  }

  private static String urlAt(int port) {
    return "http://127.0.0.1:" + port + "/" + NAME;
  }

  Map<String, String> environment() {
    return Map.of("SPIKE_NEXUS_BACKUP_CREDENTIALS", server.credentials().toString());
  }

  private synchronized void remove() {
    server.close();
    try {
      if (Files.exists(directory))
        Trees.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(directory + " cannot be removed", e);
    }
  }

  @Override
  public void close() {
    remove();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException _) {
      // The JVM is exiting, and the hook has nothing left to do.
    }
  }
}
