package io.spike.spring;

import io.spike.api.Backoff;
import io.spike.api.Change;
import io.spike.client.Changes;
import io.spike.client.SpikeClient;
import io.spike.client.Watch;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Watches the secrets that {@code spring.config.import} names, and updates Spring's environment when they change. If
 * one cannot be read, the application keeps its last values.
 */
final class SecretWatcher implements SmartLifecycle {

  private static final Logger LOG = LoggerFactory.getLogger(SecretWatcher.class);
  /** A retry after a denial adds an audit record, so retries become rare. */
  private static final Backoff BACKOFF = Backoff.of(Duration.ofSeconds(1), Duration.ofMinutes(1));
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final SpikeClient client;
  private final ConfigurableEnvironment environment;
  private final ApplicationEventPublisher events;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final Map<String, String> problems = new ConcurrentHashMap<>();
  private final Map<String, String> listenerFailures = new ConcurrentHashMap<>();
  private final Map<String, Watch> watches = new ConcurrentHashMap<>();
  /** Not a monitor, which pins virtual threads on Java 21 while listeners run. */
  private final ReentrantLock lock = new ReentrantLock();
  private volatile boolean running;

  SecretWatcher(SpikeClient client, ConfigurableEnvironment environment, ApplicationEventPublisher events) {
    this.client = client;
    this.environment = environment;
    this.events = events;
  }

  /** Why imports may be outdated, by location. */
  Map<String, String> problems() {
    Map<String, String> all = new HashMap<>(listenerFailures);
    watches.forEach(
        (location, watch) -> watch.reconnectFailure()
            .ifPresent(e -> all.put(location, String.valueOf(e.getMessage()))));
    all.putAll(problems);
    return all;
  }

  @Override
  public void start() {
    running = true;
    for (SecretPropertySource source : SecretPropertySource.findAll(environment)) {
      threads.add(Thread.ofVirtual().name("spike-watch").start(() -> watchWithRetries(source.getSource())));
    }
  }

  private void watchWithRetries(SecretResource resource) {
    long retries = 0;
    try {
      while (running) {
        try {
          watch(resource);
        } catch (RuntimeException e) {
          if (!running) {
            return;
          }
          if (problems.put(resource.toString(), String.valueOf(e.getMessage())) == null) {
            retries = 0;
            LOG.warn("Cannot refresh {}; keeping its last values: {}", resource, e.getMessage());
          }
        }
        Thread.sleep(BACKOFF.delay(retries++));
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
  }

  /** Watches from a position before the read, so that no change is missed, even after a backup was restored. */
  private void watch(SecretResource resource) {
    String path = resource.secret.path();
    var unused = client.whoAmI();
    try (Watch watch = client.changes().watch(path, client.position(), EnumSet.allOf(Changes.Include.class))) {
      watches.put(resource.toString(), watch);
      refresh(resource);
      for (Change change; (change = watch.next()) != null;) {
        if (change.path().equals(path)) {
          refresh(resource);
        }
      }
    }
  }

  private void refresh(SecretResource resource) {
    SecretPropertySource next = SecretPropertySource.read(client, resource);
    // Listeners see one change at a time.
    lock.lock();
    try {
      replace(next);
    } finally {
      lock.unlock();
    }
    if (problems.remove(resource.toString()) != null) {
      LOG.info("{} is current again", resource);
    }
  }

  private void replace(SecretPropertySource next) {
    SecretPropertySource previous = (SecretPropertySource) Objects
        .requireNonNull(environment.getPropertySources().get(next.getName()));
    environment.getPropertySources().replace(next.getName(), next);
    environment.getPropertySources().replace(next.variables().getName(), next.variables());
    if (!next.variables().ignoredKeys().equals(previous.variables().ignoredKeys())) {
      next.warnOfIgnoredKeys();
    }
    Set<String> changed = next.changedPropertyNames(previous);
    if (changed.isEmpty()) {
      return;
    }
    LOG.info("Refreshed {} to version {}", next.getName(), next.version());
    try {
      events.publishEvent(new SecretRefreshedEvent(next.getSource().secret.path(), next.version(), changed));
      listenerFailures.remove(next.getName());
    } catch (RuntimeException e) {
      // A binding error quotes the value, so its message is not logged.
      LOG.error("A listener failed to apply version {} of {}: {}", next.version(), next.getName(),
          e.getClass().getName());
      listenerFailures.put(next.getName(), "a listener failed to apply version " + next.version());
    }
  }

  @Override
  public void stop() {
    running = false;
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join(STOP_TIMEOUT);
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
    threads.clear();
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
