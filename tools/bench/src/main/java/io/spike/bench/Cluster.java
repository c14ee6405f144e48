package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A cluster under test. */
interface Cluster extends AutoCloseable {

  /** The client settings; the identity rotates automatically. */
  ClientSettings settings();

  /** The file in which {@code spike dev} describes its local cluster; empty for other clusters. */
  Optional<DevFile> devFile();

  /** Identifies the cluster in the report header. */
  String description();

  /** A directory on the file system of the cluster's data, or a best guess if unknown. */
  Path directory();

  /** Its current local processes; empty if unknown. */
  Stream<ProcessHandle> processes();

  /** Has what this run writes removed on {@link #close} or exit. A cluster that is deleted as a whole ignores it. */
  default void removeOnClose(BenchmarkSecrets secrets) {}

  /** Disconnects, and stops the cluster if we started it. */
  @Override
  void close() throws BenchException;
}
