package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.log.LogWriter;
import io.spike.store.entry.Header;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.SecretCommand;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node whose clock is a day off can still write, and its proposals expire within the log's deduplication window. */
@ExtendWith(SharedCluster.class)
class WrongClockIT {

  private static final Caller ALICE = new Caller(TestCluster.SUPERUSER, "superuser", "127.0.0.1");
  private static final long TEN_MINUTES = Duration.ofMinutes(10).toNanos();

  @ParameterizedTest(name = "{0} hours ahead, leads: {1}")
  @CsvSource({"24, true", "24, false", "-24, true", "-24, false"})
  void nodeWithSkewedClockWritesWithExpiryBoundedByLogTime(long hours, boolean leads, TestCluster cluster)
      throws Exception {
    NexusNode node = cluster.node(leads ? cluster.leader() : cluster.follower());
    // Advance log time to now, so that nothing expires only because the cluster was idle.
    write(node, Duration.ZERO, "before/" + hours + leads, new AtomicInteger());
    AtomicInteger attempts = new AtomicInteger();
    Outcome.Accepted accepted = write(node, Duration.ofHours(hours), "off/" + hours + leads, attempts);
    node.store().log().await(accepted.sequence()).join();
    Header header = node.store().log().entry(accepted.sequence()).orElseThrow().header();
    assertThat(attempts).hasValue(1);
    assertThat(header.validUntil() - header.logTime()).isBetween(0L, TEN_MINUTES);
    assertThat(Instant.ofEpochSecond(0, header.logTime())).isBefore(Instant.now().plusSeconds(60));
  }

  private static Outcome.Accepted write(NexusNode node, Duration ahead, String path, AtomicInteger attempts)
      throws Exception {
    Mutation mutation = Mutation.of(path, new SecretCommand.WriteSecret(OptionalLong.empty(), 10),
        "{}".getBytes(StandardCharsets.US_ASCII));
    return new LogWriter(node.store(), node.raft()::submit, () -> Instant.now().plus(ahead)).write(path,
        List.of(mutation),
        Instant.now().plusSeconds(30), _ -> {
          attempts.incrementAndGet();
          return new LogWriter.Authorized(0, ALICE);
        });
  }
}
