package io.spike.nexus.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a URL. {@code java.net.URI} rejects JDBC's schemes, lists of hosts, variables and unencoded passwords. */
final class UrlScalars {

  private static final String SCHEME = "\\s*+(?:jdbc:|r2dbc:)?[A-Za-z][\\w+.-]*+://";
  /** User, password, host, path and query. The password ends at the last {@code @} before the path. */
  private static final Pattern URL = Pattern.compile(SCHEME
      + "(?:([^\\s:/?#]*)(?::(?!\\d{1,5}[/?])([^\\s@]*+(?:@[^\\s@/?]*+(?=@))*+))?@)?([^\\s/?#;]*+)(/[^\\s?#]*+)?(?:\\?([^\\s#]*+))?(?:#\\S*+)?\\s*+");
  /** SQL Server's driver does not decode percent signs. */
  private static final Pattern BEFORE_PROPERTIES = Pattern.compile("jdbc:sqlserver://[^;]*+;");
  private static final Pattern SEGMENT = Pattern.compile("[^/]++");
  private static final Pattern PARAMETER = Pattern.compile("(?:^|&)([^&=]++)=([^&]*+)");

  private UrlScalars() {}

  static List<Scalar> parse(String text) {
    Matcher prefix = BEFORE_PROPERTIES.matcher(text);
    if (prefix.lookingAt())
      return Assignments.parseConnectionString(text, prefix.end());
    Matcher url = URL.matcher(text);
    if (!url.matches())
      return List.of();
    List<Scalar> scalars = new ArrayList<>();
    if (url.start(1) >= 0)
      scalars.add(Scalar.ofGroup("user", text, url, 1, Quoting.PERCENT));
    if (url.start(2) >= 0)
      scalars.add(Scalar.ofGroup("password", text, url, 2, Quoting.PERCENT));
    if (url.start(4) >= 0)
      SEGMENT.matcher(text).region(url.start(4), url.end(4)).results()
          .forEach(each -> scalars.add(Scalar.ofGroup("/", text, each, 0, Quoting.PERCENT)));
    // Nor does MariaDB's.
    Quoting inQuery = text.startsWith("jdbc:mariadb:") ? Quoting.VERBATIM : Quoting.PERCENT;
    if (url.start(5) >= 0)
      PARAMETER.matcher(text).region(url.start(5), url.end(5)).results()
          .forEach(each -> scalars.add(Scalar.ofGroup(each.group(1), text, each, 2, inQuery)));
    return scalars;
  }
}
