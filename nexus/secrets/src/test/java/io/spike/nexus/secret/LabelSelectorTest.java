package io.spike.nexus.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.call.Failure;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelSelectorTest {

  private static final Map<String, String> LABELS = Map.of("app", "shop", "example.org/tier", "db", "empty", "");

  @ParameterizedTest
  @ValueSource(strings = {"", "app", "app=shop", "app == shop", " app = shop , !legacy ", "app!=mail", "absent!=x",
      "example.org/tier in (web, db)", "app notin(mail)", "absent notin (x)", "empty=", "empty in (x,)"})
  void satisfiedSelectorMatchesLabels(String selector) throws Failure {
    assertThat(LabelSelector.parse(selector).matches(LABELS)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"absent", "!app", "app=Shop", "app!=shop", "absent=", "app=shop,absent", "app in (mail)",
      "absent in (shop)", "app notin (mail,shop)"})
  void unsatisfiedSelectorDoesNotMatchLabels(String selector) throws Failure {
    assertThat(LabelSelector.parse(selector).matches(LABELS)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", ",", "app,", "app,,tier", "=shop", "app=a=b", "app=a b", "!app=shop", "app in shop",
      "app in ()", "app in (a b)", "app in (a", "app>1", "-app", "app=shop\n", "a/b/c", "app=*"})
  void malformedSelectorIsRejected(String selector) {
    assertThatThrownBy(() -> LabelSelector.parse(selector))
        .hasMessageStartingWith("selector is invalid from character");
  }
}
