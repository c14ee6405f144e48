package io.spike.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The deliberate bugs patch the product's sources, so any edit there can break them. Only the nightly tests run them. */
@Tag("packaging")
class BrokenBuildIT {

  @ParameterizedTest
  @EnumSource
  void defectAppliesToCurrentSources(Defect defect, @TempDir Path copy) throws Exception {
    assertThat(BrokenBuild.create(Spike.root(), defect, copy)).isExecutable();
  }
}
