package io.spike.api.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretValues;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValidationTest {

  @ParameterizedTest
  @ValueSource(strings = {"a", "tenants/acme/db/creds", "/a//b/", "a.b_c-d/(?+*|[]{}\\)", "..", "a/../b", "a b",
      "a,b:c",
      "me@example.org/50%", "^a$", "Zürich/schlüssel", "\uD83D\uDD11", "a\u2028b"})
  void pathAcceptsArbitraryText(String path) {
    assertThat(Validation.secretPath(path)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\n", "a\tb", "a\u0000", "\u007f", "\u0085"})
  void controlCharacterErrorNamesField(String text) {
    assertThat(Validation.secretPath(text)).startsWith("path must not contain control characters");
    assertThat(Validation.keyName(text)).startsWith("key name must not contain control characters");
    assertThat(Validation.policyName(text)).startsWith("name must not contain control characters");
    assertThat(Validation.pathPattern(text)).startsWith("pathPattern must not contain control characters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\uD83D", "\uDD11a", "\uDD11\uD83D"})
  void pathRejectsLoneSurrogate(String path) {
    assertThat(Validation.secretPath(path)).isEqualTo("path is not well-formed Unicode text");
  }

  @Test
  void pathIsLimitedTo500Bytes() {
    assertThat(Validation.secretPath("a".repeat(500))).isNull();
    assertThat(Validation.secretPath("a".repeat(501))).isEqualTo("path must be at most 500 bytes long, not 501");
  }

  @Test
  void emptyPathIsRejected() {
    assertThat(Validation.secretPath("")).isEqualTo("path must not be empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"user", "a-b_c D9", " ", "-", "spring.datasource.password", "tls.crt", "DB PASSWORD",
      "schlüssel",
      "a/b", "a=b"})
  void keyAndPolicyNamesAcceptArbitraryText(String name) {
    assertThat(Validation.keyName(name)).isNull();
    assertThat(Validation.policyName(name)).isNull();
  }

  @Test
  void keyNameIsLimitedTo250Bytes() {
    assertThat(Validation.keyName("k".repeat(250))).isNull();
    assertThat(Validation.keyName("k".repeat(251))).isEqualTo("key name must be at most 250 bytes long, not 251");
    assertThat(Validation.keyName("ü".repeat(125))).isNull();
    assertThat(Validation.keyName("ü".repeat(126))).isEqualTo("key name must be at most 250 bytes long, not 252");
  }

  @ParameterizedTest
  @ValueSource(strings = {"spiffe://a", "^spiffe://a$", "^spiffe://example\\.org/.*$", "spiffe://a/b/",
      "^spiffe://.*/x_y//z",
      "spiffe://[a-z]+/(b)?", "spiffe://a/b/c$"})
  void spiffeIdPatternsValidInGoSpikeAreAccepted(String pattern) {
    assertThat(Validation.spiffeIdPattern(pattern)).isNull();
  }

  @Test
  void spiffeIdPatternAcceptsAnyNonEmptyTextUpTo1000Bytes() {
    assertThat(Validation.spiffeIdPattern("(?i)^spiffe://a_b/(c|d)/[^/]{1,9}$")).isNull();
    assertThat(Validation.spiffeIdPattern("")).isEqualTo("spiffeidPattern must not be empty");
    assertThat(Validation.spiffeIdPattern("a".repeat(1001))).contains("at most 1000 bytes");
  }

  @Test
  void pathPatternAcceptsAnyTextWithinLimit() {
    assertThat(Validation.pathPattern("^Zürich/(?:b|c d)[d]{1,2}\\.$")).isNull();
    assertThat(Validation.pathPattern("a".repeat(501)))
        .isEqualTo("pathPattern must be at most 500 bytes long, not 501");
  }

  @Test
  void secretKeyNameWithControlCharacterIsRejected() {
    assertThat(Validation.keyNames(SecretValues.of(Map.of("good", "1", "b\td", "2")))).startsWith("key name");
    assertThat(Validation.keyNames(SecretValues.none())).isNull();
    assertThat(Validation.keyNames(null)).isNull();
  }

  @Test
  void requestIdsAreUpTo128PrintableAsciiCharacters() {
    assertThat(Validation.requestId("x".repeat(128))).isNull();
    assertThat(Validation.requestId(" ~")).isNull();
    assertThat(Validation.requestId("")).isEqualTo("request ID must be 1 to 128 characters long, not 0");
    assertThat(Validation.requestId("x".repeat(129))).contains("not 129");
    assertThat(Validation.requestId("a\nb")).isEqualTo("request ID must be printable ASCII");
    assertThat(Validation.requestId("ä")).isEqualTo("request ID must be printable ASCII");
  }
}
