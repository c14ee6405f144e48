package io.spike.nexus.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.cluster.NodeProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RotationCheckTest {
  private final RotationCheck.Scan clean = new RotationCheck.Scan(List.of(), 7, Instant.EPOCH, 0,
      Duration.ofMinutes(1));

  @Test
  void resultCountsWhileTheNextScanRuns() {
    assertThat(clean.problemsAt(7, Duration.ofSeconds(90).toNanos())).isEmpty();
  }

  @Test
  void resultBecomesUnknownIfTheNextScanHangs() {
    assertThat(clean.problemsAt(7, Duration.ofMinutes(10).toNanos())).extracting(NodeProblem::code)
        .containsExactly(ProblemCode.STATUS_INCOMPLETE);
  }

  @Test
  void resultOfAnEarlierTermIsUnknown() {
    assertThat(clean.problemsAt(8, 0)).extracting(NodeProblem::code).containsExactly(ProblemCode.STATUS_INCOMPLETE);
  }
}
