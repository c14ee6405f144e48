package io.spike.chaos;

import static io.spike.chaos.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the manual's links, and the alerts and classes that it names. */
class DocumentationTest {

  /** An optional page and an optional anchor. Links with a scheme are external, and are not matched. */
  private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
  private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w+)`");
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");

  @Test
  void linksAndAnchorsResolve() throws IOException {
    List<String> broken = new ArrayList<>();
    int followed = 0;
    for (Path page : SourceTree.filesEndingWith(".md")) {
      Matcher link = LINK.matcher(prose(page));
      while (link.find()) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
        boolean resolves = Files.exists(target) && (link.group(2) == null || headings(target).contains(link.group(2)));
        if (!resolves) {
          broken.add(page + ": " + link.group().substring(1));
        }
        followed++;
      }
    }
    assertThat(broken).isEmpty();
    assertThat(followed).isGreaterThan(100);
  }

  @Test
  void troubleshootingExplainsEveryAlert() throws IOException {
    List<String> alerts = ALERT.matcher(Files.readString(ROOT.resolve("deploy/monitoring/alerts.yml"))).results()
        .map(alert -> "| `" + alert.group(1) + "` |").toList();
    assertThat(alerts).isNotEmpty();
    assertThat(prose(ROOT.resolve("docs/troubleshooting.md"))).contains(alerts);
  }

  @Test
  void classesOnArchitecturePageExist() throws IOException {
    Set<String> named = CLASS.matcher(prose(ROOT.resolve("docs/contributing/architecture.md"))).results()
        .map(name -> name.group(1)).collect(Collectors.toSet());
    assertThat(named).hasSizeGreaterThanOrEqualTo(10);
    assertThat(classes()).containsAll(named);
  }

  /** The page without its code blocks. */
  private static String prose(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?ms)^```.*?^```", "");
  }

  /** The anchors that GitHub generates for the page's headings. */
  private static Set<String> headings(Path page) throws IOException {
    return prose(page).lines().filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "")
            .replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  private static Set<String> classes() throws IOException {
    return SourceTree.filesEndingWith(".java").stream()
        .map(file -> String.valueOf(file.getFileName()).replace(".java", "")).collect(Collectors.toSet());
  }
}
