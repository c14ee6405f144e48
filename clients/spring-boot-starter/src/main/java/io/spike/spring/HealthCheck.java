package io.spike.spring;

import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.ConfigurableEnvironment;

/** Down if the cluster does not accept the application's credential, or an import could not be refreshed. */
final class HealthCheck {

  record Result(boolean isUp, Map<String, Object> details) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final SpikeClient client;
  private final ConfigurableEnvironment environment;
  private final Supplier<Map<String, String>> problems;

  HealthCheck(SpikeClient client, ConfigurableEnvironment environment,
      Supplier<Map<String, String>> problems) {
    this.client = client.with(client.options().withDeadline(TIMEOUT));
    this.environment = environment;
    this.problems = problems;
  }

  static HealthCheck of(SpikeConnection connection, ConfigurableEnvironment environment,
      ObjectProvider<SecretWatcher> watcher) {
    return new HealthCheck(connection.client(), environment,
        () -> watcher.stream().findAny().map(SecretWatcher::problems).orElseGet(Map::of));
  }

  Result run() {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("versions", SecretPropertySource.findAll(environment).stream()
        .collect(Collectors.toMap(SecretPropertySource::getName, SecretPropertySource::version)));
    Map<String, String> outdated = problems.get();
    if (!outdated.isEmpty()) {
      details.put("outdated", outdated);
    }
    try {
      // The call's deadline does not cover a login that it has to wait for.
      details.put("spiffeId", CompletableFuture.supplyAsync(client::whoAmI, Thread::startVirtualThread)
          .orTimeout(TIMEOUT.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS).join().spiffeId());
      return new Result(outdated.isEmpty(), details);
    } catch (CompletionException e) {
      details.put("error", describe(Objects.requireNonNullElse(e.getCause(), e)));
      return new Result(false, details);
    }
  }

  private static String describe(Throwable failure) {
    return switch (failure) {
      case SpikeException e -> String.valueOf(e.getMessage());
      case TimeoutException ignored -> "the cluster did not respond in time";
      default -> failure.getClass().getName();
    };
  }
}
