package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyValidationTest {

  @Test
  void patternAtEachLimitIsAcceptedAndCompiles() {
    String deepest = "(".repeat(PolicyPattern.MAX_NESTING) + "a" + ")".repeat(PolicyPattern.MAX_NESTING);
    // A compiled pattern has two instructions besides its elements, but an empty repetition compiles to nothing.
    for (String pattern : List.of(deepest, "a{998}", "a{990}(b{8}){0}")) {
      assertThat(PolicyPattern.validationError("pathPattern", pattern, pattern.length())).as(pattern).isNull();
      assertThat(PolicyPattern.of(pattern).matches("b")).isFalse();
    }
    assertThat(PolicyPattern.validationError("pathPattern", "a{1000}", 100)).contains("1000 instructions");
  }

  @Test
  void everyExclusionIsValidated() {
    assertThat(Exclusions.validationError(List.of("^a", "^b"), 100)).isNull();
    assertThat(Exclusions.validationError(List.of("^a", "("), 100)).startsWith("excludePatterns[1] is not a valid");
    assertThat(Exclusions.validationError(List.of("^{{app}}/"), 100)).contains("cannot use {{name}}");
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      group:sso:dba, ^{{app}}/,   a group's policy cannot use
      (?P<app>.+),   ^{{app}}/,   must start with ^ and end with $
      ^(?P<app>.+)$, ^x{{app}}/,  must be a whole segment
      ^(?P<app>.+)$, ^{{other}}/, does not capture
      """)
  void invalidCallerReferenceIsExplained(String grantee, String pathPattern, String error) {
    assertThat(CallerSegments.hasReference(pathPattern)).isTrue();
    assertThat(CallerSegments.validationError(grantee, pathPattern)).contains(error);
  }

  @Test
  void permissionNamesAreExact() {
    assertThat(Permission.ofWireName("metadata")).contains(Permission.METADATA);
    assertThat(Permission.ofWireName("Read")).isEmpty();
  }
}
