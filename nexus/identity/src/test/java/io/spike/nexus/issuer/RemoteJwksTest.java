package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.testkit.JwtSigner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RemoteJwksTest {

  private JwtSigner published = new JwtSigner();
  private boolean down;
  private int fetches;
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final RemoteKeys keys = new RemoteKeys(() -> {
    fetches++;
    if (down) {
      throw new IOException("connection refused");
    }
    return PublicKeys.parsePublished(published.jwks());
  }, () -> now);

  private JWTClaimsSet verify(JwtSigner signer) throws Exception {
    return JwtVerifier.signedClaims(signer.jwt("a"), keys);
  }

  private void advance(Duration time) {
    now = now.plus(time);
    keys.refresh();
  }

  private void assertUnavailable(JwtSigner signer) {
    assertThatThrownBy(() -> verify(signer)).isInstanceOfSatisfying(Failure.class,
        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.STATE_NOT_READY));
  }

  @Test
  void unknownKeyIdTriggersFetch() throws Exception {
    verify(published);
    published = new JwtSigner();
    advance(RemoteKeys.MIN_FETCH_INTERVAL);

    assertThat(verify(published).getSubject()).isEqualTo("a");
    assertThat(fetches).isEqualTo(2);
  }

  @Test
  void withdrawnKeyIsRejectedAfterRefresh() throws Exception {
    JwtSigner withdrawn = published;
    verify(withdrawn);
    published = new JwtSigner();
    advance(RemoteKeys.REFRESH_INTERVAL);

    assertThatThrownBy(() -> verify(withdrawn)).isInstanceOf(InvalidJwtException.class);
  }

  @Test
  void forgedJwtsCauseOneFetchPerInterval() {
    for (int i = 0; i < 5; i++) {
      assertThatThrownBy(() -> verify(new JwtSigner())).isInstanceOf(InvalidJwtException.class);
    }
    assertThat(fetches).isOne();
  }

  @Test
  void cachedKeysSurviveOutageUntilMaxAge() throws Exception {
    verify(published);
    down = true;
    advance(RemoteKeys.MAX_AGE.minusSeconds(1));

    assertThat(verify(published).getSubject()).isEqualTo("a");
    assertUnavailable(new JwtSigner());
    advance(Duration.ofSeconds(1));
    assertUnavailable(published);

    down = false;
    advance(RemoteKeys.MIN_FETCH_INTERVAL);
    assertThat(verify(published).getSubject()).isEqualTo("a");
  }

  @Test
  void onlyALastingOutageIsReported() throws Exception {
    verify(published);
    down = true;
    advance(RemoteKeys.REFRESH_INTERVAL);
    assertThat(keys.isOverdue()).isFalse();

    advance(RemoteKeys.REFRESH_INTERVAL);
    assertThat(keys.isOverdue()).isTrue();

    down = false;
    advance(RemoteKeys.MIN_FETCH_INTERVAL);
    assertThat(keys.isOverdue()).isFalse();
  }
}
