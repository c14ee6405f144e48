package io.spike.nexus.secret;

import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.RequestScope;
import io.spike.store.EventStore;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.secret.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Lets only a few requests at a time parse large stored values. Their bodies are small, so no other limit applies, and
 * virtual threads are not preempted, so all other requests would wait behind them. Thread-safe.
 */
final class LargeSecretQueue {

  private static final int MAX_SMALL_KIB = 256;
  private static final int MAX_RUNNING = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
  /** A write that starts later could end with an unknown outcome. */
  private static final Duration TIME_TO_RUN = Duration.ofSeconds(2);

  private final EventStore store;
  private final Semaphore turns = new Semaphore(MAX_RUNNING, true);
  /** Taken first, so that one tenant's backlog does not stand before the others. */
  private final Map<Integer, Semaphore> turnsByTenant = new ConcurrentHashMap<>();

  LargeSecretQueue(EventStore store) {
    this.store = store;
  }

  /** Waits if these versions are large together. Call it before reading the state that the request depends on. */
  void admit(Call call, int tenant, List<SecretState.Version> versions) throws Failure, InterruptedException {
    if (areLarge(versions) && !RequestScope.awaitTurn(
        List.of(turnsByTenant.computeIfAbsent(tenant, _ -> new Semaphore(MAX_RUNNING, true)), turns),
        call.deadline().minus(TIME_TO_RUN))) {
      throw Failure.notReady(Reason.OVERLOADED,
          "too many requests are waiting to patch or describe secrets of more than "
              + MAX_SMALL_KIB + " KiB, of which this node runs " + MAX_RUNNING + " at a time; retry");
    }
  }

  /** By the sizes in the entries' headers, because many requests would decrypt a large value at once. */
  private boolean areLarge(List<SecretState.Version> versions) {
    return versions.stream().map(SecretState.Version::stored).filter(Secret.Version::hasValue)
        .flatMap(version -> store.log().entry(version.sequence()).stream())
        .flatMap(entry -> entry.header().payload(PayloadType.VALUE).stream())
        .mapToLong(PayloadInfo::size).sum() > MAX_SMALL_KIB * 1024;
  }
}
