package io.spike.nexus.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.InProcessCluster;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(60)
class BoundedReadTest {

  @Test
  void hangingReadIsNeitherAwaitedNorRepeated() {
    BoundedRead<String> read = new BoundedRead<>("initial");
    CompletableFuture<String> disk = new CompletableFuture<>();

    assertThat(read.read(disk::join)).isEmpty();
    assertThat(read.read(() -> "second")).isEmpty();
    assertThat(read.last()).isEqualTo("initial");

    disk.complete("late");
    InProcessCluster.await("the late result is kept", () -> read.last().equals("late"));
    InProcessCluster.await("reads resume", () -> read.read(() -> "next").equals(Optional.of("next")));
  }
}
