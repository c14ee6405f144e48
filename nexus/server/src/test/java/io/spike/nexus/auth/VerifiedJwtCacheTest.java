package io.spike.nexus.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.SpiffeId;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class VerifiedJwtCacheTest {

  private static final SpiffeId ID = SpiffeId.parse("spiffe://example.org/web");

  private Instant now = Instant.ofEpochSecond(1000);
  private final VerifiedJwtCache verified = new VerifiedJwtCache(() -> now);

  private static String jwt(String claims) {
    return "header." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".signature";
  }

  @Test
  void cacheEntryExpiresAtMaxAgeOrTokenExpiry() {
    String lasting = jwt("{\"exp\":9000}");
    String expiring = jwt("{\"exp\":1002}");
    verified.add(lasting, ID);
    verified.add(expiring, ID);
    assertThat(verified.find(expiring)).contains(ID);
    assertThat(verified.find(lasting + "x")).as("another signature").isEmpty();

    now = now.plusSeconds(2);
    assertThat(verified.find(expiring)).isEmpty();
    assertThat(verified.find(lasting)).contains(ID);

    now = Instant.ofEpochSecond(1000).plus(VerifiedJwtCache.MAX_AGE);
    assertThat(verified.find(lasting)).isEmpty();
  }

  @Test
  void tokenWithoutReadableExpiryIsNotCached() {
    for (String svid : new String[]{jwt("{}"), jwt("{\"exp\":\"soon\"}"), jwt("["), "opaque"}) {
      verified.add(svid, ID);
      assertThat(verified.find(svid)).isEmpty();
    }
  }

  @Test
  void fullCacheEvictsOldestEntry() {
    for (int i = 0; i <= VerifiedJwtCache.MAX_ENTRIES; i++) {
      verified.add(jwt("{\"exp\":9000}") + i, ID);
    }
    assertThat(verified.find(jwt("{\"exp\":9000}") + 0)).isEmpty();
    assertThat(verified.find(jwt("{\"exp\":9000}") + 1)).contains(ID);
  }
}
