package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import io.spike.store.cluster.FeatureLevel;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpiffeIdPatternsTest {

  private static final List<String> STARTS = List.of("^spiffe://a/", "^spiffe://a/", "spiffe://a/", "(?i)^SPIFFE://A/",
      "^(spiffe://b/|spiffe://a/)", "^?spiffe://a/", "\\Aspiffe:\\/\\/a/", "^(spiffe://a/)?", "");
  private static final List<String> PIECES = List.of("a", "b", "/", "|", "|^spiffe://b/", "$|^spiffe://a/", "(a|b)",
      "(a|b$)", "(", ")", "[^/]+", "[|$]", "[+-[:a]", ":]", ".*", "?", "*", "{0}", "{1,2}", "{01}", "$", "\\$", "\\z",
      "\\Q", "\\E", "(?i)", "(?i:B)", "\\b", "\\pL", "\\x61", "\\|");
  private static final List<String> IDS = Stream.of("a/", "b/")
      .flatMap(domain -> Stream.of("a", "b", "A", "aa", "ab", "ba", "a/a", "a/b", "a/ab", "b/b/a", "c")
          .map(path -> "spiffe://" + domain + path))
      .toList();

  private static PolicyText text(String ids, String paths) {
    return new PolicyText(ids, paths, List.of(Permission.READ), PatternForm.FULL);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {"^spiffe://a\\.b/[a-z_]+/.*$ false", "spiffe://*.a false",
      "^spiffe://a/(b|c)$ true", "^spiffe://a/[^/]+$ true", "^spiffe://a_b/c{2}$ true", "(?i)^spiffe://a/b$ true",
      "^(spiffe://a/b|spiffe://c/d)$ true", "^spiffe://a/b$|^spiffe://c/d$ true", "^spiffe://a/b\\z true",
      "^spiffe:\\/\\/a/\\p{Ll}+$ true", "^\\Qspiffe://a.b/c\\E$ true", "^spiffe://a/ true"})
  void onlyExtendedRegexSyntaxRequiresHigherFeatureLevel(String pattern, boolean isNew) {
    assertThat(SpiffeIdPatterns.validationError(pattern)).isNull();
    assertThat(text(pattern, "^a$").minFeatureLevel())
        .isEqualTo(isNew ? FeatureLevel.RE2_ID_PATTERNS : FeatureLevel.FIRST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alice", ".*", "^", "^/people/.*$", "spiffe:/a", "^spiffe://a/web|pay$", "^spiffe://a/b$|",
      "^(spiffe://a/b|)", "^(spiffe://a/)?b$", "^.........a$"})
  void regexAlternativeWithoutSpiffeSchemeIsRejected(String pattern) {
    assertThat(SpiffeIdPatterns.validationError(pattern)).contains("in every alternative");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {"^spiffe://a/(b|c)$ true", "^spiffe://a/b$|^spiffe://a/c$ true",
      "(?i)^spiffe://a/\\pL$ true", "^spiffe://a/b|spiffe://a/c$ false", "^spiffe://a/b$|spiffe://a/c$ false",
      "^?spiffe://a/b$ false", "^spiffe://a/b\\$ false", "^spiffe://a/(b|c$) false"})
  void policyForReservedPathMustAnchorEveryRegexAlternative(String pattern, boolean accepted) {
    assertThat(ReservedPaths.validationError(pattern, "^spike/system/acl$") == null).isEqualTo(accepted);
  }

  /** Compares the index, the literal shortcuts, shadowing and the anchor and scheme checks with RE2 itself. */
  @Test
  @Tag("slow")
  void optimizedMatchingAndValidationAgreeWithRe2OnRandomPatterns() {
    Random random = new Random(48);
    ActivePolicy previous = new ActivePolicy("previous", 1, 1, 1, 1, text("^spiffe://a/.*$", "^.*$"));
    int matches = 0;
    int anchored = 0;
    int covered = 0;
    for (int round = 0; round < 5_000; round++) {
      StringBuilder built = new StringBuilder(STARTS.get(random.nextInt(STARTS.size())));
      for (int n = random.nextInt(5); n > 0; n--) {
        built.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      String pattern = built + (random.nextBoolean() ? "$" : "");
      if (PolicyPattern.validationError("p", pattern, 1000) != null) {
        continue;
      }
      Pattern re2 = Pattern.compile(pattern);
      ActivePolicy policy = new ActivePolicy("p", 1, 1, 1, 1, text(pattern, "^.*$"));
      PolicySet set = PolicySet.of("", List.of(policy));
      boolean accepted = SpiffeIdPatterns.validationError(pattern) == null;
      for (String id : IDS) {
        boolean found = re2.matcher(id).find();
        assertThat(set.findAllowingPolicy(id, "db", Permission.READ).isPresent()).as("%s on %s", pattern, id)
            .isEqualTo(found);
        assertThat(accepted && re2.matcher(id.substring("spiffe://".length())).find()).as(pattern).isFalse();
        matches += found ? 1 : 0;
        if (accepted && set.findAllowingPolicy(id, ReservedPaths.ACL, Permission.READ).isPresent()) {
          anchored++;
          assertThat(re2.matches(id)).as("%s matches all of %s", pattern, id).isTrue();
        }
        if (found && previous.covers(policy)) {
          covered++;
          assertThat(previous.matchesCaller(id)).as("%s is covered", pattern).isTrue();
        }
      }
      previous = pattern.endsWith(".*$") ? policy : previous;
    }
    assertThat(List.of(matches, anchored, covered)).allMatch(count -> count > 100);
  }
}
