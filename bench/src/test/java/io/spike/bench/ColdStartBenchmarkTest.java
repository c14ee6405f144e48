package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColdStartBenchmarkTest {

  @Test
  void startupTimeIsReportedRelativeToEmptyJavaProgram() throws Exception {
    Report report = ColdStart.parseReport("here", List.of("get 400000", "get 600000", "get 500000", "empty 50000",
        "empty 50000", "empty 100000", "spike secret get, cold: median of 3 500 ms"));
    assertThat(ColdStart.summary(report)).contains("ratio: 10.0", "(5.0", " - 12.0");
  }

  @Test
  void missingTimingsAreRejected() {
    assertThatThrownBy(() -> ColdStart.parseReport("here", List.of("get 400000"))).isInstanceOf(BenchException.class)
        .hasMessage("no cold start was measured");
  }
}
