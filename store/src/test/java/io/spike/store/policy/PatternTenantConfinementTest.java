package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reach follows RE2's matching, and is never reported as inside if any matching path is outside. */
class PatternTenantConfinementTest {

  private static final String ROOT = "tenants/pepsi/";

  private static PatternReach reach(String pattern) {
    return PatternReach.of(pattern, ROOT, PatternForm.FULL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"^tenants/pepsi/.*$", "^tenants/pepsi/", "^tenants/pepsi/db$",
      "^(tenants/pepsi/a|tenants/pepsi/b).*",
      "^tenants/(pepsi)/[a-z]+$", "\\Atenants/pepsi/x\\z", "^tenants/pep{1}si/(a|b)*$", "^\\Qtenants/pepsi/\\E.*",
      "^tenants/(?:pepsi/a|pepsi/b)$", "^ten[a]nts/pepsi/[^/]+/.+$", "(^tenants/pepsi/a)", "^\\Qtenants/pepsi/a\n",
      "^\\Qtenants/pepsi/a\u007f\\E"})
  void patternMatchingOnlyTenantPathsIsReportedAsConfined(String pattern) {
    assertThat(reach(pattern)).isEqualTo(new PatternReach.Inside());
  }

  /** A check of only the pattern's prefix or literal text would accept each of these. */
  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {".* x", "^tenants/pepsi.*$ tenants/pepsix/x",
      "^tenants/pepsi-archive/.*$ tenants/pepsi-archive/x",
      "^tenants/(pepsi|coca)/.*$ tenants/coca/x", "^tenants/pepsi/.*$|^tenants/coca/.*$ tenants/coca/x",
      "^tenants/pepsi/a|b b", "tenants/pepsi/.* xtenants/pepsi/", "^tenants/.*/db$ tenants/x/db",
      "^tenants/pepsi/\\.\\./coca|^tenants/coca/a$ tenants/coca/a", "^tenants/peps[a-z]/.*$ tenants/pepsx/x",
      "^tenants/pepsi?/a$ tenants/peps/a", "(?i)^tenants/pepsi/.*$ tenantS/pepsi/",
      "^tenants.pepsi/db$ tenantsxpepsi/db",
      "^(tenants/pepsi/)?db$ db", "^tenants/pepsi/{0}$ tenants/pepsi"})
  void patternMatchingOutsideTenantIsReportedWithExamplePath(String pattern, String example) {
    PatternReach reach = reach(pattern);
    if (example.equals("tenants/pepsi")) {
      assertThat(reach).as("no secret can have this path").isEqualTo(new PatternReach.Inside());
      return;
    }
    assertThat(reach).isEqualTo(new PatternReach.Outside(example));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {"\\bpepsi\\b", "^\\pL+$", "^\\x{41}$", "(?i)^é$"})
  void unsupportedRegexSyntaxGivesInconclusiveResult(String pattern) {
    assertThat(reach(pattern)).isInstanceOf(PatternReach.Undecidable.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"(^tenants/pepsi/[+-[:x]|secret|:])", "^(y{00}tenants/pepsi/a)", "{01}"})
  void literalBracketsAndBracesDoNotHideMatchOutsideTenant(String pattern) {
    assertThat(reach(pattern)).isInstanceOf(PatternReach.Outside.class);
  }

  @Test
  void complexPatternIsInconclusiveUnlessItStartsWithTenantPrefix() {
    String intricate = "(tenants/pepsi/.*[ab].{200}c)";
    assertThat(reach("^" + intricate)).isEqualTo(new PatternReach.Inside());
    assertThat(reach("^[^t]{150}[ab](a|b|[ac]){150}\\b")).isInstanceOf(PatternReach.Undecidable.class);
  }

  /** Checks random patterns against every short string. A failure message includes the seed. */
  @Test
  void analysisAgreesWithBruteForceMatching() {
    long seed = Long.getLong("spike.seed", System.nanoTime());
    Random random = new Random(seed);
    List<String> texts = texts("ab/", 6);
    int inside = 0;
    int outside = 0;
    for (int i = 0; i < 2_000; i++) {
      String pattern = (random.nextInt(4) == 0 ? "" : "^") + pattern(random, 3);
      String description = "seed " + seed + ", pattern " + pattern;
      Pattern compiled = Pattern.compile(pattern);
      switch (PatternReach.of(pattern, "a/", PatternForm.INNER)) {
        case PatternReach.Outside(String path) -> {
          outside++;
          assertThat(compiled.matcher(path).find()).as("%s is found in %s", description, path).isTrue();
          assertThat(path).as(description).doesNotStartWith("a/").isNotEmpty();
        }
        case PatternReach.Inside _ -> {
          inside++;
          assertThat(texts).as(description).noneMatch(text -> !text.startsWith("a/") && compiled.matcher(text).find());
        }
        case PatternReach.Undecidable(String reason) -> throw new AssertionError(description + " " + reason);
      }
    }
    assertThat(inside).as("both must occur").isGreaterThan(200);
    assertThat(outside).isGreaterThan(200);
  }

  private static List<String> texts(String alphabet, int length) {
    List<String> texts = new ArrayList<>(List.of(""));
    for (int from = 0, n = 0; n < length; n++) {
      int to = texts.size();
      for (; from < to; from++) {
        for (char c : alphabet.toCharArray()) {
          texts.add(texts.get(from) + c);
        }
      }
    }
    return texts.subList(1, texts.size());
  }

  private static String pattern(Random random, int depth) {
    if (depth == 0) {
      return List.of("a", "b", "/", "a/", "a/", ".", "[ab]", "[^a]", "$", "^", "\\/", "\\w", "(?i)A", "\\Qa/\\E")
          .get(random.nextInt(14));
    }
    String one = pattern(random, depth - 1);
    return switch (random.nextInt(9)) {
      case 0 -> "(" + one + "|" + pattern(random, depth - 1) + ")";
      case 1 -> "(" + one + ")*";
      case 2 -> "(?:" + one + ")?";
      case 3 -> "(" + one + "){1,2}";
      case 4 -> "a/" + one;
      case 5 -> one + "|" + pattern(random, depth - 1);
      default -> one + pattern(random, depth - 1);
    };
  }
}
