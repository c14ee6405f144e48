package io.spike.nexus.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.config.Sources;
import io.spike.keeper.KeeperSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the tables of variables in docs/reference/configure.md against the settings that the servers read. */
class ConfigurationDocsTest {

  private static final Path DOCUMENT = Path.of("../..", "docs", "reference", "configure.md");
  private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\| `([^`]+)` \\| (none.*|`([^`]+)`) \\| .+ \\|");

  @Test
  void documentationListsEveryServerSetting() throws Exception {
    assertThat(rowsWithCommon("### Every node", "## Nexus"))
        .containsExactlyInAnyOrderElementsOf(settings(Setting.KNOWN));
  }

  @Test
  void documentationListsEveryKeeperSetting() throws Exception {
    assertThat(rowsWithCommon("### Every Keeper", "## Keeper"))
        .containsExactlyInAnyOrderElementsOf(settings(KeeperSettings.KNOWN));
  }

  private static List<String> settings(Sources.Known known) {
    return known.options().stream()
        .map(option -> option.variable() + " " + option.flag() + " " + option.fallback()).toList();
  }

  private static List<String> rowsWithCommon(String essential, String other) throws IOException {
    List<String> all = new ArrayList<>();
    for (String heading : List.of("### Every process", "## All servers", "### Trust roots", essential, other)) {
      all.addAll(rows(heading));
    }
    return all;
  }

  private static List<String> rows(String heading) throws IOException {
    List<String> lines = Files.readAllLines(DOCUMENT);
    List<String> rows = new ArrayList<>();
    for (String line : lines.subList(lines.indexOf(heading) + 1, lines.size())) {
      Matcher row = ROW.matcher(line);
      if (line.startsWith("#")) {
        break;
      }
      if (row.matches()) {
        rows.add(row.group(1) + " " + row.group(2) + " " + row.group(4));
      }
    }
    return rows;
  }
}
