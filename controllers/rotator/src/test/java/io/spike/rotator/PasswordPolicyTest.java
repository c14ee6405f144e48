package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URLEncoder;
import org.junit.jupiter.api.Test;

class PasswordPolicyTest {

  @Test
  void symbolsAppearOnlyIfRequired() throws Exception {
    PasswordPolicy strict = new PasswordPolicy(16, 3, 4, 6);
    for (int i = 0; i < 200; i++) {
      assertThat(PasswordPolicy.NONE.generate(16)).matches("[A-Za-z0-9]{16}").containsPattern("[0-9]");
      assertThat(PasswordPolicy.NONE.withSymbol().generate(16)).matches("[A-Za-z0-9]+[-._][A-Za-z0-9]*");
      String password = strict.generate(16);
      assertThat(strict.isMetBy(password)).isTrue();
      assertThat(URLEncoder.encode(password, UTF_8)).isEqualTo(password);
    }
  }

  @Test
  void shortLengthIsRejected() {
    assertThatThrownBy(() -> new PasswordPolicy(40, 1, 1, 1).generate(32)).hasMessageContainingAll("40", "--length");
  }
}
