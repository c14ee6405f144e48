package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the tests which the manual relies on exist. */
class DocumentedTestsTest {

  private static final Path ROOT = Path.of("..");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\|");
  private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(?:Test|IT))\\.(\\w+)`");
  private static final Pattern TEST_FILE = Pattern.compile("Invariant(\\d+)\\w+(?:Test|IT)\\.java");

  @Test
  void everyDocumentedInvariantHasTestClassWithItsNumber() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/contributing/architecture.md"));
    int section = page.indexOf("## Invariants");
    List<Integer> documented = ROW.matcher(page).region(section, page.indexOf("\n## ", section)).results()
        .map(row -> Integer.valueOf(row.group(1))).toList();
    assertThat(documented).isNotEmpty().containsExactlyInAnyOrderElementsOf(tested());
  }

  @Test
  void testsCitedForRatisWorkaroundsExist() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/contributing/ratis-workarounds.md"));
    List<MatchResult> named = NAMED_TEST.matcher(page).results().toList();
    List<Path> sources;
    try (Stream<Path> files = Files.walk(ROOT.resolve("raft/src/test/java"))) {
      sources = files.toList();
    }
    assertThat(named).isNotEmpty().allSatisfy(test -> assertThat(sources)
        .filteredOn(file -> file.endsWith(test.group(1) + ".java")).singleElement()
        .satisfies(file -> assertThat(file).content().contains("void " + test.group(2) + "(")));
  }

  private static Set<Integer> tested() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files.map(file -> TEST_FILE.matcher(String.valueOf(file.getFileName()))).filter(Matcher::matches)
          .map(name -> Integer.valueOf(name.group(1))).collect(Collectors.toSet());
    }
  }
}
