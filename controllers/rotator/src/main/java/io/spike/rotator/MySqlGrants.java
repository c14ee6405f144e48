package io.spike.rotator;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The privileges in the output of {@code SHOW GRANTS}. */
record MySqlGrants(Set<Privilege> granted, Set<Privilege> revoked) {

  private static final String NAME = "(?:`[^`]*+`)++";
  private static final Pattern LINE = Pattern
      .compile("(GRANT|REVOKE) ((?:" + NAME + "|(?! ON )[^`])++) ON ([A-Z ]*)(\\*|" + NAME
          + ")\\.(\\*|" + NAME + ") (?:TO|FROM) ");
  private static final Pattern ACTION = Pattern.compile("([A-Z][A-Z_0-9 ]*)(?:\\(((?:" + NAME + "|[^`)])*+)\\))?");
  private static final Pattern COLUMN = Pattern.compile(NAME + "|[^`, ]+");

  /**
   * Names are quoted, or {@code *}.
   *
   * @param column empty for all
   * @param kind such as {@code "PROCEDURE "}; empty for tables
   */
  record Privilege(String action, String column, String kind, String database, String object) {

    boolean isCoveredBy(Privilege other) {
      return (other.action.equals(action) || other.action.equals("ALL PRIVILEGES"))
          && (other.column.isEmpty() || other.column.equals(column))
          && (other.database.equals("*") || other.database.replace("\\_", "_").equals(database.replace("\\_", "_")))
          && (other.object.equals("*") || (other.object.equals(object) && other.kind.equals(kind)));
    }

    String sql() {
      return action + (column.isEmpty() ? "" : " (" + column + ")") + " ON " + kind + database + "." + object;
    }
  }

  /** Skips the lines that grant roles, whose privileges have lines of their own. */
  static MySqlGrants parse(List<String> lines) {
    MySqlGrants grants = new MySqlGrants(new LinkedHashSet<>(), new LinkedHashSet<>());
    for (String text : lines) {
      Matcher line = LINE.matcher(text);
      if (!line.lookingAt() || line.group(2).equals("USAGE")) {
        continue;
      }
      Set<Privilege> privileges = line.group(1).equals("GRANT") ? grants.granted : grants.revoked;
      for (MatchResult action : ACTION.matcher(line.group(2)).results().toList()) {
        Stream<String> columns = action.group(2) == null
            ? Stream.of("")
            : COLUMN.matcher(action.group(2)).results().map(MatchResult::group);
        columns.forEach(column -> privileges
            .add(new Privilege(action.group(1).strip(), column, line.group(3), line.group(4), line.group(5))));
      }
    }
    return grants;
  }

  boolean has(String action, String database) {
    return has(new Privilege(action, "", "", database, "*"));
  }

  /** A partial revoke limits only a global privilege. */
  boolean has(Privilege privilege) {
    boolean isRevoked = revoked.stream().anyMatch(privilege::isCoveredBy);
    return granted.stream().anyMatch(own -> privilege.isCoveredBy(own) && !(isRevoked && own.database.equals("*")));
  }

  List<Privilege> missingFrom(MySqlGrants other) {
    return Stream.concat(granted.stream(), other.revoked.stream())
        .filter(privilege -> has(privilege) && !other.has(privilege)).distinct().toList();
  }
}
