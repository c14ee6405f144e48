package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadinessTest {

  private long now;
  private Optional<Set<String>> voters = Optional.empty();
  private final Readiness readiness = new Readiness(() -> voters, () -> now);

  @Test
  void startupWaitsForClusterMembersButNotRemovedNodes() {
    List<String> notServing = List.of("nexus-1", "nexus-4");
    assertThat(readiness.awaitedNodes(notServing)).isEqualTo(notServing);
    now += Readiness.MEMBERSHIP_INTERVAL.toNanos();
    assertThat(readiness.awaitedNodes(notServing)).as("membership is unknown").isEqualTo(notServing);
    voters = Optional.of(Set.of("nexus-1", "nexus-2", "nexus-3"));
    now += Readiness.MEMBERSHIP_INTERVAL.toNanos();
    assertThat(readiness.awaitedNodes(notServing)).containsExactly("nexus-1");
    assertThat(readiness.awaitedNodes(List.of("nexus-4"))).isEmpty();
  }
}
