package io.spike.bench;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A system under test.
 *
 * @param key its name in JSON
 * @param title its name in the table
 * @param servers its current server processes; empty if unknown
 * @param directory on the disk that holds their data
 * @param opening set up before each round and closed after it
 * @param code identifies the code paths exercised, so that later subjects on the same processes need less warm-up;
 *     empty if it has its own processes
 */
record Subject(String key, String title, Load.Operation operation, Supplier<Stream<ProcessHandle>> servers,
    Path directory, Opening opening, String code) {

  /** Starts resources that would disturb the measurement of other subjects. */
  @FunctionalInterface
  interface Opening {

    /** Returns a handle that stops them. */
    Open open() throws BenchException;
  }

  /** Started resources. */
  @FunctionalInterface
  interface Open extends AutoCloseable {

    @Override
    void close() throws BenchException;
  }

  /** An always-running subject. */
  Subject(String key, String title, Load.Operation operation, Supplier<Stream<ProcessHandle>> servers,
      Path directory) {
    this(key, title, operation, servers, directory, () -> () -> {}, "");
  }

  /** A copy that shares its code with other subjects. */
  Subject running(String shared) {
    return new Subject(key, title, operation, servers, directory, opening, shared);
  }

  /** Starts the subject's resources; close the result after the round. */
  Open open() throws BenchException {
    return opening.open();
  }
}
