package io.spike.bench.micro;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Header;
import io.spike.store.proposal.Decision;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretDecider;
import io.spike.store.secret.SecretEvent;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * The versioning rules for secrets alone, without store, encryption or codecs. One operation turns a write to a secret
 * at its version limit into an event ({@code decide}), or applies that event to the secret ({@code evolve}).
 */
@State(Scope.Benchmark)
public class SecretBenchmark {

  private static final int MAX_VERSIONS = 10;

  private final SecretCommand.WriteSecret command = new SecretCommand.WriteSecret(OptionalLong.empty(), MAX_VERSIONS);
  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private Secret secret;
  @SuppressWarnings("NullAway.Init") // likewise
  private Decision.Accepted accepted;

  /** Writes the versions. */
  @Setup
  public void begin() {
    Secret written = null;
    for (int i = 0; i < MAX_VERSIONS; i++) {
      written = applyDecision(written, decideWrite(written));
    }
    secret = applyDecision(written, decideWrite(written));
    accepted = decideWrite(secret);
    if (secret.versions().size() != MAX_VERSIONS) {
      throw new IllegalStateException(
          "a secret keeps " + secret.versions().size() + " versions instead of " + MAX_VERSIONS);
    }
  }

  @Benchmark
  public Decision decide() {
    return SecretDecider.write(secret, command);
  }

  @Benchmark
  public Secret evolve() {
    return applyDecision(secret, accepted);
  }

  private Decision.Accepted decideWrite(@Nullable Secret state) {
    return (Decision.Accepted) SecretDecider.write(state, command);
  }

  private static Secret applyDecision(@Nullable Secret state, Decision.Accepted decision) {
    SecretEvent event = (SecretEvent) decision.event();
    long last = state == null ? 0 : state.lastSequence();
    Header header = new Header(1, last + 1, last, 1, event.kind(), BlindedName.NONE, BlindedName.NONE, BlindedName.NONE,
        0, 1,
        last + 1, 0, 0, 0, 0, 1, 1, decision.version(), decision.generation(), 0, List.of(), List.of());
    return Secret.evolve(state, header, event);
  }
}
