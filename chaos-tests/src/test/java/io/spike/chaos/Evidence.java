package io.spike.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Prints a test's observations, and appends them to {@code target/evidence.txt} for the nightly report. */
final class Evidence {

  private static final Path FILE = Path.of("target", "evidence.txt");

  private static final int TAIL_LINES = 60;

  private Evidence() {}

  /**
   * Saves a cluster's logs after a test failure. Also prints their last lines, because standard output is all
   * that remains of a CI build.
   *
   * @param cluster its data directory
   */
  static void saveLogs(Class<?> test, Path cluster) throws IOException {
    Path kept = Files.createDirectories(Path.of("target", "logs", test.getSimpleName()).toAbsolutePath());
    try (Stream<Path> logs = Files.list(cluster.resolve("logs"))) {
      for (Path log : logs.sorted().toList()) {
        Files.copy(log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        List<String> lines = log.toString().endsWith(".log") ? Files.readAllLines(log) : List.of();
        System.out.println("---- " + kept.resolve(log.getFileName()));
        lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()).forEach(System.out::println);
      }
    }
  }

  static synchronized void report(String format, Object... values) {
    String line = format.formatted(values);
    System.out.println(line);
    try {
      Files.createDirectories(FILE.toAbsolutePath().getParent());
      Files.writeString(FILE, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
