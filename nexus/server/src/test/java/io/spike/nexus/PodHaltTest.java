package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PodHaltTest {

  private final List<String> exits = new ArrayList<>();

  @Test
  void faultExitsWithoutWaiting() {
    halt(Duration.ofDays(1)).exit("the disk failed", new IllegalStateException());

    assertThat(exits).containsExactly("the disk failed");
  }

  @Test
  void removedNodeExitsIfItsPodIsNeverStopped() {
    halt(Duration.ofMillis(1)).exitAfterRemoval("removed", new IllegalStateException());

    assertThat(exits).containsExactly("removed");
  }

  private PodHalt halt(Duration timeout) {
    return new PodHalt((message, _) -> exits.add(message), timeout);
  }
}
