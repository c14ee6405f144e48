package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Main code and the manual avoid nonstandard terms; CONTRIBUTING.md lists the standard ones. */
class VocabularyTest {

  private static final Path ROOT = Path.of("..");
  private static final String WORDS = "wish|wishes|duty|duties|heir|heirs|anew|patience|for good|stranger|judged";
  private static final Pattern NONSTANDARD = Pattern.compile("(?i)\\b(" + WORDS + ")\\b");
  /** An operation name that is part of proofs, and a released flag. Neither can change. */
  private static final List<String> ALLOWED = List.of("payloads encrypted anew", "--patience");

  @Test
  void mainCodeUsesStandardTerms() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path module : list(ROOT)) {
      Path main = module.resolve("src/main/java");
      if (Files.isDirectory(main)) {
        try (Stream<Path> files = Files.walk(main)) {
          files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
        }
      }
    }
    assertThat(sources).hasSizeGreaterThan(100);
    assertThat(nonstandardTerms(sources)).isEmpty();
  }

  @Test
  void theManualUsesStandardTerms() throws IOException {
    List<Path> pages = new ArrayList<>(list(ROOT.resolve("docs")));
    pages.addAll(list(ROOT.resolve("docs/contributing")));
    // The CLI reference is generated from main code, which the other test checks.
    pages.removeIf(page -> !page.toString().endsWith(".md") || page.endsWith("cli.md"));
    pages.add(ROOT.resolve("README.md"));
    assertThat(pages).hasSizeGreaterThan(10);
    assertThat(nonstandardTerms(pages)).isEmpty();
  }

  private static List<String> nonstandardTerms(List<Path> files) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      List<String> lines = Files.readAllLines(file);
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i);
        for (String phrase : ALLOWED) {
          line = line.replace(phrase, "");
        }
        Matcher term = NONSTANDARD.matcher(line);
        while (term.find()) {
          found.add(file + ":" + (i + 1) + ": " + term.group());
        }
      }
    }
    return found;
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
