package io.spike.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class TokenCutoffTest {

  @Test
  void revokesTokensIssuedUnderAnyOtherCutoff() {
    TokenCutoff cutoff = new TokenCutoff(5);
    assertThat(List.of(TokenCutoff.NONE, new TokenCutoff(4), new TokenCutoff(6))).allMatch(cutoff::revokes);
    assertThat(cutoff.revokes(cutoff)).isFalse();
    assertThat(TokenCutoff.NONE.revokes(cutoff)).as("after the cutoff was removed").isFalse();
  }

  @Test
  void slowClockCannotRepeatEarlierCutoff() {
    assertThat(new TokenCutoff(5).next(3)).isEqualTo(new TokenCutoff(6));
    assertThat(new TokenCutoff(5).next(9)).isEqualTo(new TokenCutoff(9));
  }

  @Test
  void loginKeyIgnoresOnlyCase() {
    assertThat(TokenCutoff.loginKey("sso", "Alice")).isEqualTo(TokenCutoff.loginKey("sso", "alice"))
        .isNotIn(TokenCutoff.loginKey("sso", "bob"), TokenCutoff.loginKey("ci", "alice"));
  }

  @Test
  void unknownFormatIsRejected() {
    byte[] stored = new TokenCutoff(5).encode();
    assertThat(TokenCutoff.decode(stored)).isEqualTo(new TokenCutoff(5));
    stored[1]++;
    assertThatIllegalArgumentException().isThrownBy(() -> TokenCutoff.decode(stored));
  }
}
