package io.spike.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.util.Credentials;
import io.spike.spring.DataSourceRefresher.Account;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Gives rotated database credentials to Hikari connection pools. The only class that needs Hikari on the class path.
 */
final class HikariPools {

  private HikariPools() {}

  /** Changes the account of the pools that have {@code previous}, and returns whether any pool now has {@code next}. */
  static boolean update(Stream<DataSource> dataSources, Account previous, Account next) {
    List<HikariDataSource> pools = dataSources.flatMap(HikariPools::unwrap).distinct().toList();
    for (HikariDataSource pool : pools) {
      if (account(pool).equals(previous)) {
        pool.setCredentials(Credentials.of(next.username(), next.password()));
        HikariPoolMXBean started = pool.getHikariPoolMXBean();
        if (started != null) {
          // A connection that is in use is closed only when it returns to the pool.
          started.softEvictConnections();
        }
      }
    }
    return pools.stream().map(HikariPools::account).anyMatch(next::equals);
  }

  /** Lazy connections and tracing replace the pool's bean with a proxy. */
  private static Stream<HikariDataSource> unwrap(DataSource dataSource) {
    try {
      return dataSource.isWrapperFor(HikariDataSource.class)
          ? Stream.of(dataSource.unwrap(HikariDataSource.class))
          : Stream.empty();
    } catch (SQLException | RuntimeException ignored) {
      // A routing data source, for example, has no target outside a request. The other pools must still be updated.
      return Stream.empty();
    }
  }

  private static Account account(HikariDataSource pool) {
    Credentials credentials = pool.getCredentials();
    return new Account(credentials.getUsername(), credentials.getPassword());
  }
}
