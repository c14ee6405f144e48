package io.spike.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The example, built outside the checkout against the packaged starter, with a real PostgreSQL server. */
@Tag("clients")
@Tag("nightly")
@ExtendWith(SharedCluster.class)
class SpringBootExampleIT {

  @Test
  @Timeout(900)
  void databasePasswordRotationFailsNoRequest(ProcessCluster cluster) throws Exception {
    Prerequisites.requireCommand("PostgreSQL", "pg_config", "--bindir");

    ProcessBuilder demo = Spike.command().redirectErrorStream(true)
        .command(Spike.root().resolve("examples/spring-boot/demo.sh").toString(), "--crashes");
    demo.environment().putAll(cluster.environment());
    demo.environment().put("SPIKE_DEMO_DATA", cluster.directory().toString());

    Process process = demo.start();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertThat(process.waitFor()).as(out).isZero();
    assertThat(out.lines().filter(line -> line.startsWith("rotated, with a crash"))).hasSize(10);
    assertThat(out)
        .contains("the same process has new connections", "the debt is empty", "the old password no longer works")
        .containsPattern("(?m)^[1-9]\\d* requests during the rotations, 0 failed$");
  }
}
