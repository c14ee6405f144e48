package io.spike.spring;

import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.core.env.ConfigurableEnvironment;

/** Down if the cluster does not accept the application's credential, or an import could not be refreshed. */
final class SpikeHealthIndicator implements HealthIndicator {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final SpikeClient client;
  private final ConfigurableEnvironment environment;
  private final Supplier<Map<String, String>> problems;

  SpikeHealthIndicator(SpikeClient client, ConfigurableEnvironment environment,
      Supplier<Map<String, String>> problems) {
    this.client = client.with(client.options().withDeadline(TIMEOUT));
    this.environment = environment;
    this.problems = problems;
  }

  @Override
  public Health health() {
    Health.Builder health = Health.up().withDetail("versions", SecretPropertySource.findAll(environment).stream()
        .collect(Collectors.toMap(SecretPropertySource::getName, SecretPropertySource::version)));
    Map<String, String> outdated = problems.get();
    if (!outdated.isEmpty()) {
      health.down().withDetail("outdated", outdated);
    }
    try {
      // The call's deadline does not cover a login that it has to wait for.
      health.withDetail("spiffeId", CompletableFuture.supplyAsync(client::whoAmI, Thread::startVirtualThread)
          .orTimeout(TIMEOUT.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS).join().spiffeId());
    } catch (CompletionException e) {
      health.down().withDetail("error",
          describe(Objects.requireNonNullElse(e.getCause(), e)));
    }
    return health.build();
  }

  private static String describe(Throwable failure) {
    return switch (failure) {
      case SpikeException e -> String.valueOf(e.getMessage());
      case TimeoutException ignored -> "the cluster did not respond in time";
      default -> failure.getClass().getName();
    };
  }
}
