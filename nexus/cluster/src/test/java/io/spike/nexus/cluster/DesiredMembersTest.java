package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DesiredMembersTest {

  @Test
  void onlyPodsBeyondReplicasAreSurplus() {
    DesiredMembers desired = new DesiredMembers("spike-nexus", 2);

    assertThat(Stream.of("spike-nexus-0", "spike-nexus-1", "spike-nexus-2", "spike-nexus-10", "spike-nexus-02",
        "spike-nexus-vm-3", "other-5").filter(desired::isSurplus)).containsExactly("spike-nexus-2", "spike-nexus-10");
  }
}
