package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.client.FakeNode.Reply;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A long deadline lets a call succeed on a node that is always slower than the timeouts of a first attempt. */
@Tag("slow")
@Timeout(120)
class SlowNodeIT {

  private final DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));

  @Test
  void longDeadlineOutlastsSlowResponses() throws Exception {
    try (FakeNode node = FakeNode.start(authority, unused -> delay(Duration.ofMillis(200), Reply.ok("{}")));
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/app"));
        SpikeClient client = SpikeClient
            .open(ClientSettings.of(List.of(node.address().toString()), source, FakeNode.NEXUS::equals)
                .withAttemptTimeout(Duration.ofMillis(100)).withDeadline(Duration.ofSeconds(90)))) {
      assertThat(client.list()).isEmpty();
    }
  }

  @Test
  @Tag("nightly")
  void longDeadlineOutlastsSlowHandshakes() throws Exception {
    Thread caller = Thread.currentThread();
    // The caller's thread repeats this check for each response.
    Predicate<SpiffeId> slowCheck = unused -> Thread.currentThread().equals(caller)
        || delay(Duration.ofMillis(3200), true);
    try (FakeNode node = FakeNode.start(authority, unused -> Reply.ok("{}"));
        SvidSource source = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/app"));
        SpikeClient client = SpikeClient.open(ClientSettings.of(List.of(node.address().toString()), source, slowCheck)
            .withOneShot().withDeadline(Duration.ofSeconds(90)))) {
      assertThat(client.list()).isEmpty();
    }
  }

  private static <T> T delay(Duration time, T result) {
    return new CompletableFuture<T>().completeOnTimeout(result, time.toMillis(), TimeUnit.MILLISECONDS).join();
  }
}
