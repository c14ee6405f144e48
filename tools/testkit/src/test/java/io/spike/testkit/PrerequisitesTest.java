package io.spike.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest {

  @Test
  void missingExternalToolSkipsTestOrFailsItInStrictMode() {
    assertThatThrownBy(() -> Prerequisites.require(false, "vault", false)).isInstanceOf(TestAbortedException.class);
    assertThatThrownBy(() -> Prerequisites.require(false, "vault", true)).isInstanceOf(AssertionError.class)
        .hasMessageContaining("vault is not available");
    assertThatCode(() -> Prerequisites.require(true, "vault", true)).doesNotThrowAnyException();
  }
}
