package io.spike.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The example, built outside the checkout against the packaged starter, with a real PostgreSQL server. */
@Tag("clients")
@Tag("nightly")
@ExtendWith(SharedCluster.class)
class SpringBootExampleIT {

  @Test
  void databasePasswordRotationFailsNoRequest(ProcessCluster cluster) throws InterruptedException {
    Prerequisites.requireCommand("PostgreSQL", "pg_config", "--bindir");

    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("SPIKE_DEMO_DATA", cluster.directory().toString());

    String out = Spike.runScript(environment, "examples/spring-boot/demo.sh", "--crashes").orFail().out();

    System.out.println(out);
    assertThat(out.lines().filter(line -> line.startsWith("rotated, with a crash"))).hasSize(10);
    assertThat(out)
        .contains("the same process has new connections", "the debt is empty", "the old password no longer works")
        .containsPattern("(?m)^[1-9]\\d* requests during the rotations, 0 failed$");
  }
}
