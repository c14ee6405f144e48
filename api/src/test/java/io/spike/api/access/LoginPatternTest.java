package io.spike.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class LoginPatternTest {

  private static String text(Random random, String alphabet) {
    StringBuilder text = new StringBuilder();
    random.ints(1 + random.nextInt(5), 0, alphabet.length()).forEach(i -> text.append(alphabet.charAt(i)));
    return text.toString();
  }

  @Test
  void wildcardPatternMatchesLikeEquivalentRegularExpression() {
    Random random = new Random(36);
    for (int i = 0; i < 5000; i++) {
      String pattern = text(random, "a.*");
      String login = text(random, "a.");
      assertThat(LoginPattern.selects(pattern, login)).as("%s on %s", pattern, login)
          .isEqualTo(login.matches(pattern.replace(".", "\\.").replace("*", ".*")));
    }
  }

  @Test
  void auditRecordWithoutLoginNameMatchesOnlyEmptyPattern() {
    assertThat(LoginPattern.selects("", "")).isTrue();
    assertThat(LoginPattern.selects("", "idp:alice")).isTrue();
    assertThat(LoginPattern.selects("*", "")).isFalse();
  }
}
