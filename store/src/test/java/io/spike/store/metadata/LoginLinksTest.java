package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LoginLinksTest {

  @Test
  void namesAndContentMatchGoldenFile() throws Exception {
    LoginLinks links = new LoginLinks("sso", "https://x", "email");
    byte[] content = LoginLinks.encode(List.of("a", "b"));
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("login-links.txt"))) {
      assertThat(new String(in.readAllBytes(), UTF_8).lines()).containsExactly(
          RecordKind.ACCOUNT_SUBJECTS.name(links.accountKey("U1")),
          RecordKind.SUBJECT_ACCOUNTS.name(links.subjectKey("Ann@x")), HexFormat.of().formatHex(content));
    }
    assertThat(LoginLinks.decode(content)).containsExactly("a", "b");
  }
}
