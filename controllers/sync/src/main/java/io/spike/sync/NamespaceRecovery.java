package io.spike.sync;

import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Notices when a namespace accepts Secrets again, because it or its Role was recreated. Its Secrets then need not wait
 * for their backoff. Retrying them more often instead would fill SPIKE's audit log.
 */
final class NamespaceRecovery implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final Supplier<Set<String>> failing;
  private final Predicate<String> isWritable;
  private final Consumer<String> onRecovery;
  private final Thread thread = Thread.ofVirtual().unstarted(this::run);
  /** Failing namespaces that were writable at the last check: their failures have another cause. */
  private Set<String> writable = Set.of();

  NamespaceRecovery(Supplier<Set<String>> failing, Predicate<String> isWritable, Consumer<String> onRecovery) {
    this.failing = failing;
    this.isWritable = isWritable;
    this.onRecovery = onRecovery;
  }

  void start() {
    thread.start();
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        check();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  void check() {
    Set<String> before = writable;
    writable = failing.get().stream().filter(isWritable).collect(Collectors.toSet());
    writable.stream().filter(namespace -> !before.contains(namespace)).forEach(onRecovery);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
