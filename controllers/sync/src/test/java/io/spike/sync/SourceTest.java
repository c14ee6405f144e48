package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretInfo;
import io.spike.api.wire.Codecs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceTest {

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "2, true"})
  void sourceIsLiveWhileNodeServesAnyVersion(long version, boolean isLive) throws Exception {
    SecretInfo secret = Codecs.of(SecretInfo.class).decode("""
        {"path":"db","version":%d,"revision":"r","attributes":{"type":"kubernetes"},
         "creationTimestamp":"2026-01-01T00:00:00Z","lastUpdated":"2026-01-01T00:00:00Z"}"""
        .formatted(version).getBytes(UTF_8));
    assertThat(new Source(secret, 2, "").isLive()).isEqualTo(isLive);
  }
}
