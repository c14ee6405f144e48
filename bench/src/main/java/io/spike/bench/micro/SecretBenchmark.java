package io.spike.bench.micro;

import io.spike.store.entry.Blinded;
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

  private static final int KEPT = 10;

  private final SecretCommand.WriteSecret command = new SecretCommand.WriteSecret(OptionalLong.empty(), KEPT);
  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private Secret secret;
  @SuppressWarnings("NullAway.Init") // likewise
  private Decision.Accepted accepted;

  /** Writes the versions. */
  @Setup
  public void begin() {
    Secret written = null;
    for (int i = 0; i < KEPT; i++) {
      written = next(written, accept(written));
    }
    secret = next(written, accept(written));
    accepted = accept(secret);
    if (secret.versions().size() != KEPT) {
      throw new IllegalStateException("a secret keeps " + secret.versions().size() + " versions instead of " + KEPT);
    }
  }

  @Benchmark
  public Decision decide() {
    return SecretDecider.write(secret, command);
  }

  @Benchmark
  public Secret evolve() {
    return next(secret, accepted);
  }

  private Decision.Accepted accept(@Nullable Secret state) {
    return (Decision.Accepted) SecretDecider.write(state, command);
  }

  private static Secret next(@Nullable Secret state, Decision.Accepted decision) {
    SecretEvent event = (SecretEvent) decision.event();
    long last = state == null ? 0 : state.last();
    Header header = new Header(1, last + 1, last, 1, event.kind(), Blinded.NONE, Blinded.NONE, Blinded.NONE, 0, 1,
        last + 1, 0, 0, 0, 0, 1, 1, decision.version(), decision.generation(), 0, List.of(), List.of());
    return Secret.evolve(state, header, event);
  }
}
