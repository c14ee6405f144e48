package io.spike.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.fault.Fault;
import io.spike.chaos.fault.Schedule;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FaultScenarioTest {

  @ParameterizedTest
  @EnumSource
  void seedDeterminesSchedule(Scenario scenario) {
    Schedule first = scenario.schedule(7, 2);
    assertThat(scenario.schedule(7, 2)).isEqualTo(first).isNotEqualTo(scenario.schedule(8, 2));
  }

  @Test
  void siteLossScenarioCoversEachTargetStateWithAndWithoutLaterBackups() {
    assertThat(LongStream.range(5, 13).mapToObj(SiteLossPlan::of)
        .map(plan -> List.of(plan.hasLaterBackups(), plan.finalOutage())).distinct()).hasSize(6);
    assertThat(LongStream.range(5, 29).mapToObj(SiteLossPlan::of).distinct()).hasSize(12);
  }

  @Test
  void diskLossScenarioCoversBothClusterSizesWithAndWithoutSnapshots() {
    assertThat(LongStream.range(5, 9).mapToObj(seed -> Scenario.LOST_DISKS.clusterSpec(Path.of("spike"), seed).nodes()
        + " " + Scenario.LOST_DISKS.hasSnapshots(seed)))
        .containsExactlyInAnyOrder("3 true", "3 false", "5 true", "5 false");
  }

  @Test
  void everyFaultBelongsToSomeScenario() {
    assertThat(Arrays.stream(Scenario.values()).flatMap(scenario -> scenario.faults().stream()))
        .contains(Fault.values());
  }
}
