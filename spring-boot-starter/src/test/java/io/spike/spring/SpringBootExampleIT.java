package io.spike.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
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

    assertThat(Spike.runScript(cluster.environment(), "examples/spring-boot/demo.sh").orFail().out())
        .contains("the old password no longer works", "the same process has new connections")
        .containsPattern("(?m)^[1-9]\\d* requests during the rotation, 0 failed$");
  }
}
