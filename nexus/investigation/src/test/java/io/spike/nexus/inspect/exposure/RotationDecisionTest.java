package io.spike.nexus.inspect.exposure;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RotationDecisionTest {

  @ParameterizedTest
  @CsvSource({"OVERDUE, false, password, true, target db", "OVERDUE, true, password, false, since a restore",
      "PAUSED, false, password, false, paused", "OK, false, '', false, you may not read"})
  void stoppedRulesAndHiddenKeysAreSkipped(Rotation.State state, boolean waiting, String key,
      boolean rotates, String detail) {
    Rotation rotation = new Rotation("db", new RotationRule("db", List.of("password"), "user", 32, 0, 0), state, null,
        0, 0, null, null, 0, 0, false, "", 0, "", waiting, null);
    RotationDecision.Known use = new RotationDecision.Known(
        new SecretUse.Carried(2, 1, key.isEmpty() ? List.of() : List.of(key), false), false);

    RotationDecision planned = RotationDecision.of(rotation, List.of(use));

    assertThat(planned.rotates()).isEqualTo(rotates);
    assertThat(planned.detail()).contains(detail);
  }
}
