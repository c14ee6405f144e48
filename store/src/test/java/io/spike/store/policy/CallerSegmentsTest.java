package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallerSegmentsTest {

  private static final String ID = "^spiffe://a/x(?P<n>.*)$";

  private static ActivePolicy policy(String id, String path) {
    return new ActivePolicy("p", 1, 1, 0, 0, new PolicyText(id, path, List.of(Permission.SUPER), PatternForm.FULL));
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      ^ns/{{n}}/.*$,       web,   ns/web/db,        true
      ^ns/{{n}}/.*$,       web,   ns/web2/db,       false
      ^ns/{{n}}/?.*$,      web,   ns/web2/db,       false
      ^ns/{{n}}/.*$,       w.b,   ns/web/db,        false
      ^ns/{{n}}/.*$,       a/b,   ns/a/b/db,        false
      ^ns/{{n}}/.*$,       '',    ns//db,           false
      ^[^/]+/{{n}}/{{n}}$, web,   any/web/web,      true
      ^[^/]+/{{n}}/{{n}}$, web,   any/web/pay,      false
      ^{{n}}/.*$,          spike, spike/system/acl, false
      """)
  void captureIsOneLiteralSegment(String pattern, String captured, String path, boolean matches) {
    assertThat(policy(ID, pattern).matches("spiffe://a/x" + captured, path, path, Permission.READ)).isEqualTo(matches);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ns/{{n}}/x", "^.*/{{n}}/x", "^a{{n}}/x", "^{{n}}.*", "^{{n}}", "^{{n}}/x|^y", "^a/?{{n}}/x",
      "^({{n}}|a)/x", "^{{ n }}/x", "^{{other}}/x"})
  void ambiguousReferenceIsRejected(String pattern) {
    assertThat(CallerSegments.validationError(ID, pattern)).isNotNull();
  }

  @Test
  void unescapedCaptureMatchesOnlyOriginalText() {
    ActivePolicy own = policy(ID, "^ns/{{n|unescape}}/.*$");
    assertThat(List.of("ns/a_b/db", "ns/a_5fb/db", "ns/a@b/db"))
        .filteredOn(path -> own.matches("spiffe://a/xa_5fb", path, path, Permission.READ)).containsExactly("ns/a_b/db");
    assertThat(own.matches("spiffe://a/xa_2fb", "ns/a/b/db", "ns/a/b/db", Permission.READ)).isFalse();
    assertThat(own.callerCondition("ns/a@b/db")).isEqualTo("n=a_40b");
    assertThat(own.text().minFeatureLevel()).isEqualTo(7);
  }

  @Test
  void bracesStayLiteralWithoutNamedGroup() {
    ActivePolicy literal = policy("^spiffe://a/(.*)$", "^{{n}}$");
    assertThat(literal.matches("spiffe://a/b", "{{n}}", "{{n}}", Permission.READ)).isTrue();
    assertThat(literal.text().minFeatureLevel()).isEqualTo(1);
    assertThat(policy(ID, "^{{n}}$").text().minFeatureLevel()).isEqualTo(5);
  }

  @Test
  void pathThatEndsBeforeCallerSegmentDoesNotMatch() {
    assertThat(CallerSegments.of("^(?P<app>[^/]+)$", "^apps/{{app}}$"))
        .matches(segments -> segments.matches("web", "apps/web"))
        .matches(segments -> !segments.matches("web", "apps"));
  }

  @Test
  void otherFoldersAreNeitherWatchedNorShadowed() {
    ActivePolicy own = policy(ID, "^ns/{{n}}/.*$");
    assertThat(List.of("", "ns/", "ns/web/", "ns/pay/"))
        .filteredOn(prefix -> own.matchesPrefix("spiffe://a/xweb", prefix, prefix))
        .containsExactly("", "ns/", "ns/web/");
    assertThat(own.covers(policy(ID, "^ns/[^/]+/.*$"))).isFalse();
  }
}
