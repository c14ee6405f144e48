package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Change;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.client.FakeNode.Reply;
import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watches whose responses end, are truncated or are rejected. */
@Timeout(30)
class WatchTest {

  private static final DevAuthority AUTHORITY = DevAuthority.create("spike.ist", Duration.ofHours(1));
  private static final SpiffeId PILOT = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");

  private FakeNode first;
  private FakeNode second;
  private DevSvidSource source;
  private SpikeClient client;

  @BeforeEach
  void start() throws IOException {
    first = FakeNode.start(AUTHORITY, unused -> Reply.silence());
    second = FakeNode.start(AUTHORITY, unused -> Reply.silence());
    source = AUTHORITY.svidSource(PILOT);
    client = SpikeClient.open(settings());
  }

  private ClientSettings settings() {
    List<String> addresses = Stream.of(first, second).map(FakeNode::address).map(URI::toString).toList();
    return ClientSettings.of(addresses, source, FakeNode.NEXUS::equals).withDeadline(Duration.ofSeconds(5))
        .withAttemptTimeout(Duration.ofSeconds(2));
  }

  @AfterEach
  void stop() {
    client.close();
    source.close();
    first.close();
    second.close();
  }

  private static String written(int sequence) {
    return "{\"position\":\"1." + sequence + "\",\"kind\":\"SecretWritten\",\"path\":\"a\",\"versions\":[" + sequence
        + "]}\n";
  }

  @Test
  void truncatedStreamResumesAfterLastCompleteEvent() {
    // The second change is truncated, so another node sends it again.
    first.script(seen -> seen.target().endsWith("from=1.3")
        ? Reply.notReady(Reason.SEALED)
        : Reply.ok("{\"position\":\"1.2\"}\n" + written(3) + written(4).substring(0, 20)));
    second.script(seen -> seen.target().endsWith("from=1.3") ? Reply.ok(written(4)) : Reply.silence());
    try (Watch watch = client.changes().watch("a b/c")) {
      assertThat(Objects.requireNonNull(watch.next()).versions()).containsExactly(3L);
      assertThat(watch.position()).isEqualTo(new Position(1, 3));
      assertThat(Objects.requireNonNull(watch.next()).versions()).containsExactly(4L);
    }
    assertThat(first.seen.getFirst().target()).isEqualTo("/v1/watch?path=a+b%2Fc");
    assertThat(first.seen.getFirst().body()).isEmpty();
  }

  @Test
  @Tag("slow")
  void failsOverWhenNodeGoesSilent() {
    first.script(unused -> Reply.endless(written(3)));
    second.script(seen -> seen.target().endsWith("from=1.3") ? Reply.ok(written(4)) : Reply.silence());
    try (RetryingCaller attempts = new RetryingCaller(settings(), CallObserver.NONE);
        Watch watch = new Watch(attempts, CallOptions.DEFAULT, "a", null, Set.of(), Duration.ofSeconds(2))) {
      assertThat(Objects.requireNonNull(watch.next()).versions()).containsExactly(3L);
      assertThat(Objects.requireNonNull(watch.next()).versions()).containsExactly(4L);
    }
  }

  @Test
  void reconnectResumesExpiryEventsFromLastReceivedTimestamp() {
    String expired = "{\"position\":\"1.3\",\"kind\":\"SecretExpired\",\"path\":\"a\",\"versions\":[3]}\n";
    String mark = "{\"position\":\"1.3\",\"time\":\"2026-01-02T03:04:05Z\"}\n";
    for (FakeNode node : List.of(first, second)) {
      node.script(seen -> Reply.ok(seen.target().endsWith("from=1.3&since=2026-01-02T03:04:05Z")
          ? written(4)
          : seen.target().endsWith("from=1.4") ? written(5) : expired + mark));
    }
    try (Watch watch = client.changes().watch("a", null, Set.of(Changes.Include.EXPIRY))) {
      assertThat(watch.stream().limit(3).map(change -> change.kind() + change.versions()))
          .containsExactly("SecretExpired[3]", "SecretWritten[4]", "SecretWritten[5]");
    }
    assertThat(first.seen.getFirst().target()).isEqualTo("/v1/watch?include=expiry&path=a");
  }

  @Test
  void errorResponseIsThrownWithoutRetry() {
    first.script(unused -> Reply.error(410, "position_lost"));
    try (Watch watch = client.changes().watch("", new Position(1, 9))) {
      assertThatThrownBy(watch::next).isInstanceOfSatisfying(SpikeException.class,
          e -> assertThat(e.kind()).isEqualTo(SpikeException.Kind.GONE));
    }
    assertThat(first.seen).hasSize(1);
    assertThat(second.seen).isEmpty();
  }

  @Test
  void accessRevocationThrowsAfterEarlierChangesAreDelivered() {
    first.script(unused -> Reply.ok(written(7) + "{\"position\":\"1.9\",\"err\":\"access_unauthorized\"}\n"));
    try (Watch watch = client.changes().watch("a")) {
      assertThat(Objects.requireNonNull(watch.next()).versions()).containsExactly(7L);
      for (int again = 0; again < 2; again++) {
        assertThatThrownBy(watch::next).isInstanceOfSatisfying(SpikeException.class, e -> {
          assertThat(e.kind()).isEqualTo(SpikeException.Kind.DENIED);
          assertThat(e.code()).isEqualTo(ErrorCode.ACCESS_UNAUTHORIZED);
          assertThat(e).hasMessage("read access to all watched paths was revoked at position 1.9");
          assertThat(e.requestId()).isEqualTo(first.seen.getFirst().requestId());
        });
      }
    }
    assertThat(first.seen).hasSize(1);
    assertThat(second.seen).isEmpty();
  }

  @Test
  void exceptionFromServerIdentityCheckReachesCaller() {
    AtomicBoolean broken = new AtomicBoolean();
    first.script(unused -> {
      broken.set(true);
      return Reply.ok(written(1));
    });
    ClientSettings settings = ClientSettings.of(List.of(first.address().toString()), source, peer -> {
      if (broken.get())
        throw new IllegalStateException("on purpose");
      return true;
    });
    try (SpikeClient faulty = SpikeClient.open(settings); Watch watch = faulty.changes().watch("")) {
      assertThat(watch.next()).isNotNull();
      assertThatThrownBy(watch::next).isInstanceOf(SpikeException.class).hasRootCauseMessage("on purpose");
    }
  }

  @Test
  void endsWhenWatchOrClientCloses() {
    first.script(unused -> Reply.ok(written(1)));
    Watch watch = client.changes().watch("");
    try (Stream<Change> changes = watch.stream()) {
      assertThat(changes.findFirst()).isPresent();
    }
    Watch other = client.changes().watch("");
    assertThat(other.next()).isNotNull();
    client.close();
    while (other.next() != null) {
      assertThat(other.position()).isNotNull();
    }
    assertThat(other.next()).as("a repeated call").isNull();
  }
}
