package io.spike.spring;

import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * When an imported secret changes the {@code spring.datasource} credentials, gives the new ones to the connection pools
 * that had the previous ones, and warns if there is no such pool.
 */
final class DataSourceRefresher {

  private static final Logger LOG = LoggerFactory.getLogger(DataSourceRefresher.class);
  private static final boolean HAS_HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
      DataSourceRefresher.class.getClassLoader());

  record Account(@Nullable String username, @Nullable String password) {

    /** Omits the password. */
    @Override
    public String toString() {
      return "Account";
    }
  }

  private final Environment environment;
  private final ObjectProvider<DataSource> dataSources;
  /** Not a monitor, which pins virtual threads on Java 21 while a pool is updated. */
  private final ReentrantLock lock = new ReentrantLock();
  private Account current;

  DataSourceRefresher(Environment environment, ObjectProvider<DataSource> dataSources) {
    this.environment = environment;
    this.dataSources = dataSources;
    this.current = configuredAccount();
  }

  @EventListener
  @Order(Ordered.HIGHEST_PRECEDENCE)
  void refresh(SecretRefreshedEvent event) {
    lock.lock();
    try {
      Account previous = current;
      current = configuredAccount();
      if (!previous.equals(current) && !(HAS_HIKARI && HikariPools.update(dataSources.stream(), previous, current))) {
        LOG.warn(
            "Version {} of spike:{} changes the spring.datasource credentials, but no connection pool was updated: "
                + "no Hikari pool had the previous ones. Restart the application, or update the pool in a listener for "
                + "SecretRefreshedEvent.",
            event.version(), event.path());
      }
    } finally {
      lock.unlock();
    }
  }

  private Account configuredAccount() {
    return new Account(property("username"), property("password"));
  }

  /** Spring Boot applies the pool's own properties last. */
  private @Nullable String property(String name) {
    Binder binder = Binder.get(environment);
    return binder.bind("spring.datasource.hikari." + name, String.class)
        .orElse(binder.bind("spring.datasource." + name, String.class).orElse(null));
  }
}
