package io.spike.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.util.Credentials;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Gives new {@code spring.datasource} credentials to the pools that had the previous ones. */
final class DataSourceRefresher {

  private final Environment environment;
  private final ObjectProvider<HikariDataSource> pools;
  private Credentials current;

  DataSourceRefresher(Environment environment, ObjectProvider<HikariDataSource> pools) {
    this.environment = environment;
    this.pools = pools;
    this.current = configured();
  }

  @EventListener(SecretRefreshedEvent.class)
  @Order(Ordered.HIGHEST_PRECEDENCE)
  synchronized void refresh() {
    Credentials previous = current;
    current = configured();
    if (!same(previous, current)) {
      pools.stream().filter(pool -> same(pool.getCredentials(), previous)).forEach(this::update);
    }
  }

  private void update(HikariDataSource pool) {
    pool.setCredentials(current);
    HikariPoolMXBean started = pool.getHikariPoolMXBean();
    if (started != null) {
      // A connection that is in use is closed only when it returns to the pool.
      started.softEvictConnections();
    }
  }

  private Credentials configured() {
    Binder binder = Binder.get(environment);
    return Credentials.of(binder.bind("spring.datasource.username", String.class).orElse(null),
        binder.bind("spring.datasource.password", String.class).orElse(null));
  }

  private static boolean same(Credentials a, Credentials b) {
    return Objects.equals(a.getUsername(), b.getUsername()) && Objects.equals(a.getPassword(), b.getPassword());
  }
}
