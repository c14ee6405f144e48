package io.spike.chaos;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** Lists the repository's files, without build output, dependencies and hidden directories. */
final class SourceTree {

  static final Path ROOT = Path.of("..");

  private SourceTree() {}

  static List<Path> filesEndingWith(String suffix) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(ROOT, new SimpleFileVisitor<Path>() {
      @Override
      public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return isIgnored(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (file.toString().endsWith(suffix)) {
          files.add(file);
        }
        return FileVisitResult.CONTINUE;
      }
    });
    return files;
  }

  private static boolean isIgnored(Path directory) {
    String name = String.valueOf(directory.getFileName());
    return !directory.equals(ROOT) && (name.startsWith(".") || name.equals("target") || name.equals("node_modules"));
  }
}
