package io.spike.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Position;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedRotationTest {

  @ParameterizedTest
  @CsvSource({"OVERDUE, false, password, ROTATE, target db", "OVERDUE, true, password, SKIP, since a restore",
      "PAUSED, false, password, SKIP, paused", "OK, false, '', SKIP, you may not read"})
  void stoppedRulesAndHiddenKeysAreSkipped(Rotation.State state, boolean waiting, String key,
      PlannedRotation.Action action, String detail) {
    Rotation rotation = new Rotation("db", new RotationRule("db", List.of("password"), "user", 32, 0, 0), state, null,
        0, 0, null, null, 0, 0, false, "", 0, "", waiting, null);
    SecretUse use = new SecretUse("db", "spiffe://a/b", true, false, 1, 1, Instant.EPOCH, Instant.EPOCH, "",
        new Position(0, 0), SecretUse.State.CURRENT, false,
        new SecretUse.Carried(2, 1, key.isEmpty() ? List.of() : List.of(key), false), "");

    PlannedRotation planned = PlannedRotation.of(rotation, List.of(use));

    assertThat(planned.action()).isEqualTo(action);
    assertThat(planned.detail()).contains(detail);
  }
}
