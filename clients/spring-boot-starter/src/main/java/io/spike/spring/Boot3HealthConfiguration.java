package io.spike.spring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/** The health indicator for Spring Boot 3, whose health types are in another package. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
@Conditional(SpikeAutoConfiguration.HealthEnabled.class)
final class Boot3HealthConfiguration {

  @Bean
  @ConditionalOnMissingBean(name = "spikeHealthIndicator")
  HealthIndicator spikeHealthIndicator(SpikeConnection connection, ConfigurableEnvironment environment,
      ObjectProvider<SecretWatcher> watcher) {
    HealthCheck check = HealthCheck.of(connection, environment, watcher);
    return () -> {
      HealthCheck.Result result = check.run();
      return (result.isUp() ? Health.up() : Health.down()).withDetails(result.details()).build();
    };
  }
}
