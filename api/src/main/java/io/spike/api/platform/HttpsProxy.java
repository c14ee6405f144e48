package io.spike.api.platform;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code HTTPS_PROXY} and {@code NO_PROXY}, which the JDK ignores, to clients of servers outside the cluster.
 * Loopback is never proxied. Nor is plain HTTP, whose credentials the proxy could read.
 */
public final class HttpsProxy extends ProxySelector {

  private static final String IPV4 = "\\d{1,3}(\\.\\d{1,3}){3}";
  private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.0/8", "::1");

  private final Proxy proxy;
  private final List<String> exemptions;
  private final @Nullable Authenticator authenticator;

  private HttpsProxy(URI url, List<String> exemptions) {
    this.proxy = new Proxy(Proxy.Type.HTTP,
        InetSocketAddress.createUnresolved(url.getHost(), url.getPort() < 0 ? 80 : url.getPort()));
    this.exemptions = exemptions;
    this.authenticator = url.getUserInfo() == null ? null : authenticator(url.getUserInfo().split(":", 2));
  }

  /**
   * A builder for a client of {@code target}. Java's own property {@code https.proxyHost} takes precedence.
   *
   * @throws IOException if {@code target} needs the proxy, and the proxy's URL is not supported
   */
  public static HttpClient.Builder clientFor(URI target, Map<String, String> environment) throws IOException {
    HttpClient.Builder client = HttpClient.newBuilder();
    HttpsProxy selector = find(target, environment);
    if (selector == null) {
      return client;
    }
    if (selector.authenticator != null && !isDirect(target, selector.exemptions)) {
      client.authenticator(selector.authenticator);
    }
    return client.proxy(selector);
  }

  /** Null if the JVM's own settings apply to {@code target}. Throws as {@link #clientFor} does. */
  static @Nullable HttpsProxy find(URI target, Map<String, String> environment) throws IOException {
    String setting = variable("HTTPS_PROXY", environment);
    if (setting.isEmpty() || System.getProperty("https.proxyHost") != null) {
      return null;
    }
    List<String> exemptions = Stream.concat(LOOPBACK.stream(),
        Pattern.compile("[,\\s]+").splitAsStream(variable("NO_PROXY", environment).toLowerCase(Locale.ROOT)))
        .filter(entry -> !entry.isEmpty()).toList();
    URI url = parse(setting);
    if (url == null) {
      if (isDirect(target, exemptions)) {
        return null;
      }
      // The message omits the value, which may contain a password.
      throw new IOException("HTTPS_PROXY must have the form http://[USER:PASSWORD@]HOST:PORT; correct it, or add "
          + target.getHost() + " to NO_PROXY");
    }
    return new HttpsProxy(url, exemptions);
  }

  /** Returns a connection that is not yet connected. */
  HttpURLConnection open(URI target) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) target.toURL().openConnection(select(target).get(0));
    if (authenticator != null && !isDirect(target, exemptions)) {
      connection.setAuthenticator(authenticator);
    }
    return connection;
  }

  private static String variable(String name, Map<String, String> environment) {
    String value = environment.getOrDefault(name, "").strip();
    return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip() : value;
  }

  private static @Nullable URI parse(String setting) {
    try {
      URI url = new URI(setting.contains("://") ? setting : "http://" + setting);
      return "http".equalsIgnoreCase(url.getScheme()) && url.getHost() != null && url.getPort() <= 0xffff ? url : null;
    } catch (URISyntaxException e) {
      return null;
    }
  }

  private static Authenticator authenticator(String[] userAndPassword) {
    return new Authenticator() {
      @Override
      protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() != RequestorType.PROXY
            ? null
            : new PasswordAuthentication(userAndPassword[0],
                (userAndPassword.length > 1 ? userAndPassword[1] : "").toCharArray());
      }
    };
  }

  private static boolean isDirect(URI target, List<String> exemptions) {
    return !"https".equalsIgnoreCase(target.getScheme()) || target.getHost() == null
        || exemptions.stream().anyMatch(entry -> matches(entry, target));
  }

  private static boolean matches(String entry, URI target) {
    String host = target.getHost().toLowerCase(Locale.ROOT);
    if (entry.matches(IPV4 + "/([12]?\\d|3[0-2])")) {
      String[] range = entry.split("/", 2);
      return host.matches(IPV4) && (toNumber(host) ^ toNumber(range[0])) >> (32 - Integer.parseInt(range[1])) == 0;
    }
    String suffix = "." + entry.replaceFirst("^\\*?\\.", "");
    return entry.equals("*") || host.equals("[" + entry + "]") || ("." + host).endsWith(suffix)
        || ("." + host + ":" + (target.getPort() < 0 ? 443 : target.getPort())).endsWith(suffix);
  }

  private static long toNumber(String ipv4) {
    return Stream.of(ipv4.split("\\.")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high * 256 + low);
  }

  @Override
  public List<Proxy> select(URI target) {
    return List.of(isDirect(target, exemptions) ? Proxy.NO_PROXY : proxy);
  }

  @Override
  public void connectFailed(URI target, SocketAddress address, IOException cause) {
    // There is no other proxy to select, and the request reports the failure.
  }
}
