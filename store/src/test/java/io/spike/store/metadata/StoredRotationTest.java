package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.DerivedKey;
import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoredRotationTest {
  private static final RotationObservation FOUND = new RotationObservation(
      new LoginResult(LoginResult.Outcome.UNREACHABLE, 3, "down"), 1, 3,
      Stream.of(PublishedCredential.State.values())
          .map(state -> new PublishedCredential("u", 1, 2, state, true, Instant.ofEpochSecond(4))).toList(),
      List.of(5L), "stale", List.of("warning"));

  @Test
  void levelSixFormatsMatchGoldenFile() throws Exception {
    StoredDerivedKey key = new StoredDerivedKey(new DerivedKey("env", "url", "{{p|url}}"), "author", "login", 1, 0);
    StoredRotation rule = StoredRotation
        .of(new RotationRule("db", List.of("p"), "u", 32, 60, 0, "02:00-04:00", List.of()), 1)
        .changed(2, 1, List.of(key, key.removed(3))).requested(4, true).started(5, Duration.ZERO)
        .finished(6, 3, false, FOUND);
    StoredLoginTest test = StoredLoginTest.NONE.under(rule, 7);
    List<String> formats = Stream.of(MetadataFields.NONE.withRotation(rule).withDerivedFrom(List.of("db")).encode(),
        test.requested(9).started("tester", "id", 10).encode(), test.finished("tester", FOUND, 11).encode())
        .map(HexFormat.of()::formatHex).toList();
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("rotation-6.hex"))) {
      assertThat(formats).isEqualTo(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
    assertThat(rule.credentials()).isEqualTo(FOUND.credentials());
    assertThat(rule.rule().derivedKeys()).containsExactly(key.key());
  }
}
