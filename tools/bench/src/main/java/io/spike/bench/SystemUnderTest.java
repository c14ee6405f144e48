package io.spike.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A system that a benchmark measures (a subject), such as our cluster or Vault, and the loads to put on it.
 *
 * @param key its name in progress messages
 * @param cases measured in this order in each round; at least one
 * @param servers its current server processes; empty if unknown
 * @param directory on the disk that holds their data
 * @param setup opened before each round and closed after it
 */
record SystemUnderTest(String key, List<Case> cases, Supplier<Stream<ProcessHandle>> servers, Path directory,
    Setup setup) {

  /**
   * One load, which yields one {@link Series}.
   *
   * @param key its name in JSON
   * @param title its name in the table
   * @param clients maps the requested concurrency to this load's number of clients
   */
  record Case(String key, String title, LoadGenerator.Operation operation, IntUnaryOperator clients) {}

  /** Starts resources that would disturb the measurement of other subjects. */
  @FunctionalInterface
  interface Setup {
    /** Returns a handle that stops them. */
    Handle open() throws BenchException, InterruptedException;
  }

  /** Started resources. */
  @FunctionalInterface
  interface Handle extends AutoCloseable {
    @Override
    void close() throws BenchException;
  }

  /** Starts the subject's resources; close the result after the round. */
  Handle open() throws BenchException, InterruptedException {
    return setup.open();
  }
}
