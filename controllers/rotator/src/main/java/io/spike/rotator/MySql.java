package io.spike.rotator;

import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.export.SslMode;
import org.mariadb.jdbc.util.constants.Capabilities;

/** MariaDB and MySQL. A user is {@code NAME@HOST}, or a name for the host {@code %}. */
final class MySql implements Database {

  static final String VERIFY_PARAMETER = "sslMode=verify-full";

  private static final Pattern CHOSEN_ENCRYPTION = Pattern.compile("(?i)[?&(](sslMode|useSsl|serverRsaPublicKeyFile)=");
  private static final Set<Integer> ACCESS_DENIED = Set.of(1045, 1698);

  @Override
  public String urlPrefix() {
    return "jdbc:mariadb://";
  }

  @Override
  public @Nullable String userError(String user) {
    return loginName(user).isEmpty() || host(user).isEmpty() ? "must be NAME or NAME@HOST" : null;
  }

  @Override
  public String loginName(String user) {
    return name(user);
  }

  static String name(String user) {
    return user.contains("@") ? user.substring(0, user.lastIndexOf('@')) : user;
  }

  static String host(String user) {
    return user.contains("@") ? user.substring(user.lastIndexOf('@') + 1) : "%";
  }

  @Override
  public Connection connect(DatabaseUrl url, String loginName, String password) throws SQLException {
    // The driver reports only the last host's failure, which would hide that an earlier host has no TLS.
    List<SQLException> failures = new ArrayList<>();
    for (DatabaseUrl host : url.splitByHost()) {
      try {
        return connectToHost(host, loginName, password);
      } catch (SQLException e) {
        failures.add(e);
      }
    }
    throw failures.getFirst();
  }

  private Connection connectToHost(DatabaseUrl url, String loginName, String password) throws SQLException {
    Properties properties = Database.credentials(loginName, password);
    properties.setProperty("connectTimeout", "10000");
    properties.setProperty("socketTimeout", "60000");
    // Otherwise the server could request any file of this machine.
    properties.setProperty("allowLocalInfile", "false");
    Configuration given = Configuration.parse(url.text());
    if (isVerified(url) && given.serverSslCert() == null && given.trustStore() == null
        && given.fallbackToSystemTrustStore()) {
      properties.setProperty("serverSslCert", systemAuthorities());
    }
    // The driver has no mode that prefers TLS, which is the default of MySQL's own clients.
    if (!CHOSEN_ENCRYPTION.matcher(url.text()).find()) {
      try {
        return open(url.withParameter("sslMode=trust"), properties);
      } catch (SQLException e) {
        if (!isTlsUnavailable(e)) {
          throw e;
        }
      }
    }
    // The driver itself refuses to log in with a password as text without TLS.
    return open(url.text(), properties);
  }

  /** Never uses the driver's pool, whose connections would prove nothing about a password. */
  private static Connection open(String url, Properties properties) throws SQLException {
    // Parsing adds the URL's parameters to the properties.
    return Driver.connect(Configuration.parse(url, (Properties) properties.clone()));
  }

  private static boolean isTlsUnavailable(SQLException failure) {
    return String.valueOf(failure.getMessage()).contains("ssl not enabled in the server")
        || failure.getCause() instanceof SSLHandshakeException;
  }

  /** As PEM text. The driver would use only the JVM's trust store, which is empty in the packaged runtime. */
  private static String systemAuthorities() throws SQLException {
    try {
      X509TrustManager trust = (X509TrustManager) ExternalTls.trustManagers(null, System.getenv())[0];
      StringBuilder pem = new StringBuilder();
      for (X509Certificate authority : trust.getAcceptedIssuers()) {
        pem.append("-----BEGIN CERTIFICATE-----\n")
            .append(Base64.getMimeEncoder().encodeToString(authority.getEncoded()))
            .append("\n-----END CERTIFICATE-----\n");
      }
      return pem.toString();
    } catch (IOException | CertificateEncodingException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /** A server or account that requires TLS refuses other logins as if the password were wrong. */
  @Override
  public DatabaseUrl forReplacedPassword(DatabaseUrl url) {
    return new DatabaseUrl(url.text().replaceAll("(?i)(?<=[?&])(sslMode|useSsl)=(disabled?|false|0)(&|$)", ""),
        url.cleartext());
  }

  @Override
  public boolean isWrongPassword(SQLException failure) {
    return ACCESS_DENIED.contains(failure.getErrorCode());
  }

  @Override
  public boolean isVerified(DatabaseUrl url) throws SQLException {
    Configuration given = Configuration.parse(url.text());
    return given.addresses().stream().map(host -> Objects.requireNonNullElse(host.sslMode, given.sslMode()))
        .allMatch(mode -> mode == SslMode.VERIFY_CA || mode == SslMode.VERIFY_FULL);
  }

  @Override
  public String verifyParameter() {
    return VERIFY_PARAMETER;
  }

  @Override
  public AdminSql adminSql(Connection session, DatabaseUrl url) throws SQLException {
    boolean isEncrypted = session.unwrap(org.mariadb.jdbc.Connection.class).getContext()
        .hasClientCapability(Capabilities.SSL);
    return new MySqlAdminSql(session, isEncrypted || url.isCleartextAllowed());
  }
}
