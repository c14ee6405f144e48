package io.spike.rotator;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JDBC URL, and whether a password may be sent there as text without TLS. */
record DatabaseUrl(String text, Cleartext cleartext) {

  /** In {@code address=(host=HOST)}, {@code [HOST]:PORT} or {@code HOST:PORT}. */
  private static final Pattern HOST = Pattern.compile("\\(host=([^)]*)\\)|^(\\[.*]|[^:=]*)(?::\\d+)?$");

  /** Parameters with which a driver connects to another host. */
  private static final Pattern REDIRECTION = Pattern.compile("(?i)[?&](host|pghost|service)=");

  enum Cleartext {
    NEVER, ON_LOOPBACK, ALWAYS
  }

  /** The hosts with their ports, separated by commas. */
  String servers() {
    return text.substring(text.indexOf("//") + 2).split("[/?]", -1)[0];
  }

  List<String> hosts() {
    return List.of(servers().split(",", -1));
  }

  /** One URL for each host, in order. */
  List<DatabaseUrl> splitByHost() {
    int start = text.indexOf("//") + 2;
    String rest = text.substring(start + servers().length());
    return hosts().stream()
        .map(server -> new DatabaseUrl(text.substring(0, start) + server + rest, cleartext)).toList();
  }

  /** Overrides a parameter of the same name. */
  String withParameter(String parameter) {
    return text + (text.contains("?") ? "&" : "?") + parameter;
  }

  boolean isCleartextAllowed() {
    return switch (cleartext) {
      case NEVER -> false;
      case ON_LOOPBACK ->
        !REDIRECTION.matcher(text).find() && hosts().stream().allMatch(DatabaseUrl::isLoopback);
      case ALWAYS -> true;
    };
  }

  private static boolean isLoopback(String server) {
    Matcher host = HOST.matcher(server);
    try {
      return host.find() && Stream.of(InetAddress.getAllByName(host.group(host.group(1) == null ? 2 : 1)))
          .allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException _) {
      return false;
    }
  }

  static SQLException cleartextRefusal(String verifyParameter) {
    return new SQLException("a password would be sent as text without TLS; turn on TLS and set " + verifyParameter
        + " in the target's URL, or set allowCleartext: true");
  }
}
