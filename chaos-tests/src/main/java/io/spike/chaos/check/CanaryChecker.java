package io.spike.chaos.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.spike.chaos.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that secrets never reach a disk unencrypted. Every test secret holds one marker value, the canary, which no
 * file may contain as text, in hex or in base64.
 */
public record CanaryChecker(String canary, List<Path> directories) implements Checker {

  @Override
  public List<String> check(History history) throws IOException {
    List<String> encodings = encodings();
    List<String> violations = new ArrayList<>();
    for (Path directory : directories) {
      for (Path file : files(directory)) {
        if (encodings.stream().anyMatch(Files.readString(file, ISO_8859_1)::contains)) {
          violations.add(file + " contains a secret value");
        }
      }
    }
    return violations;
  }

  private List<String> encodings() {
    List<String> encodings = new ArrayList<>(List.of(canary, HexFormat.of().formatHex(canary.getBytes(ISO_8859_1))));
    // Base64 depends on the offset, so search for whole groups of three bytes at each alignment.
    for (int skipped = 0; skipped < 3; skipped++) {
      String groups = canary.substring(skipped, skipped + (canary.length() - skipped) / 3 * 3);
      encodings.add(Base64.getEncoder().encodeToString(groups.getBytes(ISO_8859_1)));
    }
    return encodings;
  }

  /** Disk images are too large, and their files are searched through their mounts. */
  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".img")).toList();
    }
  }
}
