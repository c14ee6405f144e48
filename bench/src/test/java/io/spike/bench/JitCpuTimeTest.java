package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JitCpuTimeTest {

  @Test
  void compilerTimeIsFractionOfProcessCpuTime() {
    assumeThat(Files.exists(Path.of("/proc/self/task"))).isTrue();
    ProcessHandle self = ProcessHandle.current();
    JitCpuTime none = JitCpuTime.of(Stream.empty());
    assertThat(JitCpuTime.of(Stream.of(self)).since(none)).isPositive()
        .isLessThan(self.info().totalCpuDuration().orElseThrow());
    assertThat(none.since(none)).isZero();
  }

  @Test
  void exitedCompilerThreadDoesNotReduceTotal() {
    JitCpuTime before = new JitCpuTime(Map.of("1", 500L, "2", 10L));
    assertThat(new JitCpuTime(Map.of("2", 40L, "3", 5L)).since(before)).isEqualTo(Duration.ofMillis(350));
  }
}
