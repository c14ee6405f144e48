package io.spike.chaos;

import static io.spike.chaos.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.cluster.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the manual's links, and the alerts and classes that it names. */
class DocumentationTest {

  /** An optional page and an optional anchor. Links with a scheme are external, and are not matched. */
  private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
  private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w+)`");
  private static final Pattern RUNBOOK = Pattern.compile("runbook_url: \"docs/operations/outage\\.md#(.+)\"");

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
  void everyAlertLinksToSectionThatExplainsIt() throws IOException {
    Map<String, String> sections = Stream.of(prose(ROOT.resolve("docs/operations/outage.md")).split("(?m)^(?=#)"))
        .collect(Collectors.toMap(section -> anchor(section.lines().findFirst().orElseThrow()), section -> section));
    String rules = Files.readString(ROOT.resolve("deploy/monitoring/alerts.yml"));

    assertThat(Stream.of(rules.split("- alert: ")).skip(1)).isNotEmpty().allSatisfy(rule -> {
      Matcher link = RUNBOOK.matcher(rule);
      assertThat(link.find()).as("has a runbook_url").isTrue();
      assertThat(sections.get(link.group(1))).contains("`" + rule.lines().findFirst().orElseThrow() + "`");
    });
  }

  @Test
  void outagePageHasSectionForEveryProblem() throws IOException {
    Pattern section = Pattern.compile("(?m)^### ([a-z-]+)\n\n\\*\\*(.+?)\\.\\*\\* \\S");
    assertThat(section.matcher(prose(ROOT.resolve("docs/operations/outage.md"))).results()
        .map(match -> match.group(1) + ": " + match.group(2).toLowerCase(Locale.ROOT)))
        .containsExactlyInAnyOrderElementsOf(Stream.of(ProblemCode.values())
            .map(code -> code.wire() + ": " + code.severity().wire() + (code.isAcceptable() ? "; can be accepted" : ""))
            .toList());
  }

  @Test
  void recoveryPagesDoNotAdviseBootstrap() {
    assertThat(List.of("operations/outage.md", "operations/runbooks.md", "operations/backups.md",
        "operations/members.md"))
        .allSatisfy(page -> assertThat(ROOT.resolve("docs").resolve(page)).content().doesNotContain("spike bootstrap",
            "bootstrap.force"));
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
        .map(DocumentationTest::anchor)
        .collect(Collectors.toSet());
  }

  private static String anchor(String line) {
    return line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "")
        .replace(' ', '-');
  }

  private static Set<String> classes() throws IOException {
    return SourceTree.filesEndingWith(".java").stream()
        .map(file -> String.valueOf(file.getFileName()).replace(".java", "")).collect(Collectors.toSet());
  }
}
