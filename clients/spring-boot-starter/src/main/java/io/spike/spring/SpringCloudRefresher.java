package io.spike.spring;

import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * When an imported secret changes, rebinds {@code @ConfigurationProperties} and recreates {@code @RefreshScope} beans,
 * without reloading other imports.
 */
final class SpringCloudRefresher {

  private final ApplicationContext context;

  SpringCloudRefresher(ApplicationContext context) {
    this.context = context;
  }

  @EventListener
  @Order(Ordered.HIGHEST_PRECEDENCE + 1)
  void refresh(SecretRefreshedEvent event) {
    context.publishEvent(new EnvironmentChangeEvent(context, event.properties()));
    context.getBeanProvider(RefreshScope.class).ifAvailable(RefreshScope::refreshAll);
  }
}
