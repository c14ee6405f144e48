package io.spike.cli.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds files in a directory and its subdirectories. */
public final class FileTree {

  private FileTree() {}

  /** Sorted. Lists each file once, even if several links lead to it, as in Kubernetes mounts. */
  public static Collection<Path> find(Path directory, String pathPattern) throws IOException {
    Map<Path, Path> files = new LinkedHashMap<>();
    try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.filter(each -> each.toString().matches(pathPattern) && !Files.isDirectory(each)).sorted()
          .toList()) {
        files.putIfAbsent(file.toRealPath(), file);
      }
      return files.values();
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }
}
