package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.ExternalTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.core.AuthMethod;
import org.postgresql.jdbc.SslMode;

/** Connects to PostgreSQL, or to a pooler in front of it. */
final class PostgreSql implements Database {

  /** The server would truncate a longer name, which could then be another user's. */
  private static final int MAX_NAME_BYTES = 63;
  /** PgBouncer has one SQL state for all errors. The driver itself refuses an empty password, as the server would. */
  private static final Pattern WRONG_PASSWORD = Pattern
      .compile("^FATAL: (SASL|password) authentication failed|but the password is an empty string");

  @Override
  public String urlPrefix() {
    return "jdbc:postgresql://";
  }

  @Override
  public @Nullable String userError(String user) {
    return user.getBytes(UTF_8).length > MAX_NAME_BYTES ? "is longer than " + MAX_NAME_BYTES + " bytes" : null;
  }

  @Override
  public String loginName(String user) {
    return user;
  }

  @Override
  public Connection connect(DatabaseUrl url, String loginName, String password) throws SQLException {
    Properties properties = Database.credentials(loginName, password);
    properties.setProperty("ApplicationName", "spike rotator");
    properties.setProperty("socketTimeout", "60");
    Properties given = parse(url);
    SslMode mode = SslMode.of(given);
    if (mode.verifyCertificate() && !given.containsKey("sslrootcert")
        && !Files.exists(Path.of(System.getProperty("user.home"), ".postgresql", "root.crt"))) {
      ExternalTls.systemBundle(System.getenv())
          .ifPresent(bundle -> properties.setProperty("sslrootcert", bundle.toString()));
    }
    Set<AuthMethod> methods = Objects.requireNonNullElse(
        AuthMethod.parseRequireAuth(given.getProperty("requireAuth")), EnumSet.allOf(AuthMethod.class));
    if (mode.requireEncryption() || !methods.contains(AuthMethod.PASSWORD) || url.isCleartextAllowed()) {
      return open(url.text(), properties);
    }
    String refused = Stream.of(AuthMethod.values())
        .filter(method -> method == AuthMethod.PASSWORD || !methods.contains(method))
        .map(method -> "!" + method.name().toLowerCase(Locale.ROOT).replace('_', '-')).collect(Collectors.joining(","));
    try {
      return open(url.withParameter("requireAuth=" + refused), properties);
    } catch (SQLException e) {
      if (attempts(e).noneMatch(attempt -> String.valueOf(attempt.getMessage()).contains("requireAuth"))) {
        throw e;
      }
    }
    return openForTextPassword(url, mode, properties);
  }

  /** The server wants the password as text, so optional TLS becomes required. */
  private Connection openForTextPassword(DatabaseUrl url, SslMode mode, Properties properties) throws SQLException {
    if (mode != SslMode.DISABLE) {
      try {
        return open(url.withParameter("sslmode=require"), properties);
      } catch (SQLException e) {
        // The state of a server without TLS.
        if (!"08004".equals(e.getSQLState())) {
          throw e;
        }
      }
    }
    throw DatabaseUrl.cleartextRefusal(verifyParameter());
  }

  private static Connection open(String url, Properties properties) throws SQLException {
    return Objects.requireNonNull(new Driver().connect(url, properties));
  }

  private static Properties parse(DatabaseUrl url) throws SQLException {
    Properties given = Driver.parseURL(url.text(), null);
    if (given == null) {
      throw new SQLException("the target's URL is invalid; use jdbc:postgresql://HOST:PORT/DATABASE");
    }
    return given;
  }

  /** If pg_hba.conf has no entry, the driver retries with or without TLS, and suppresses the second failure. */
  private static Stream<SQLException> attempts(SQLException failure) {
    return Stream.concat(Stream.of(failure),
        Stream.of(failure.getSuppressed()).filter(SQLException.class::isInstance).map(SQLException.class::cast));
  }

  @Override
  public DatabaseUrl forAnyServer(DatabaseUrl url) {
    return new DatabaseUrl(url.withParameter("targetServerType=any"), url.cleartext());
  }

  @Override
  public boolean isWrongPassword(SQLException failure) {
    return attempts(failure).anyMatch(attempt -> "28P01".equals(attempt.getSQLState())
        || WRONG_PASSWORD.matcher(String.valueOf(attempt.getMessage())).find());
  }

  @Override
  public boolean isVerified(DatabaseUrl url) throws SQLException {
    Properties given = parse(url);
    return SslMode.of(given).verifyCertificate()
        && !given.getProperty("sslfactory", "").endsWith("NonValidatingFactory");
  }

  @Override
  public String verifyParameter() {
    return "sslmode=verify-full";
  }

  @Override
  public AdminSql adminSql(Connection session, DatabaseUrl url) throws SQLException {
    return new PostgreSqlAdminSql(session);
  }
}
