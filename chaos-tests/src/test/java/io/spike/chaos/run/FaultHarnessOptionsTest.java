package io.spike.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultHarnessOptionsTest {

  private static Options parse(String line) {
    return Options.parse(List.of(line.split(" ", -1)), Path.of("/checkout"));
  }

  @Test
  void dockerSoakOmitsUpgradeScenario() {
    Options options = parse("--backend docker --hours 1.5");
    assertThat(options.soakDuration()).isEqualTo(Duration.ofMinutes(90));
    assertThat(options.scenarios()).hasSize(Scenario.values().length - 2).doesNotContain(Scenario.UPGRADE);
  }

  @ParameterizedTest
  @CsvSource({"1, 0, PT2H, true", "1, 1, PT1M, true", "2, 0, PT59M, true", "2, 0, PT1H, false", "2, 1, PT1M, false"})
  void soakRunsEveryScenarioAndThenUntilItsDurationOrAFailure(int finished, int failed, Duration underLoad,
      boolean continues) {
    assertThat(parse("--scenario crash,disk --hours 1").needsAnotherRun(finished, failed, underLoad))
        .isEqualTo(continues);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"--scenario crash,crush|not 'crush'", "--hours 0|--hours must be a number",
      "--hours NaN|--hours must be a number", "--rounds x|--rounds must be a whole number", "--seed|needs a value",
      "--fast|unknown option", "--backend docker --scenario upgrade|needs --backend netns",
      "--broken skip-fsync --hours 1|cannot be combined", "--seed 1 --seed 2|more than once",
      "--runs 2 --hours 1|cannot be combined", "--release|a --scenario other than upgrade"})
  void invalidOptionsAreExplained(String line, String message) {
    assertThatIllegalArgumentException().isThrownBy(() -> parse(line)).withMessageContaining(message);
  }
}
