package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that docs/invariants.md and the tests named after its invariants use the same numbers. */
class DocumentedTestsTest {

  private static final Path ROOT = Path.of("..");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\|");
  private static final Pattern TEST_FILE = Pattern.compile("Invariant(\\d+)\\w+(?:Test|IT)\\.java");

  @Test
  void everyInvariantHasATestNamedAfterIt() throws IOException {
    List<Integer> documented = ROW.matcher(Files.readString(ROOT.resolve("docs/invariants.md"))).results()
        .map(row -> Integer.valueOf(row.group(1))).toList();
    assertThat(documented).isNotEmpty().containsExactlyInAnyOrderElementsOf(tested());
  }

  private static Set<Integer> tested() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files.map(file -> TEST_FILE.matcher(String.valueOf(file.getFileName()))).filter(Matcher::matches)
          .map(name -> Integer.valueOf(name.group(1))).collect(Collectors.toSet());
    }
  }
}
