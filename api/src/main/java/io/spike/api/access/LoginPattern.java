package io.spike.api.access;

import io.spike.api.AuditQuery;

/** Matches the {@code ISSUER:SUBJECT} of an audit record against {@link AuditQuery#login()}. */
public final class LoginPattern {

  private LoginPattern() {}

  /**
   * Whether {@code pattern} selects a record with this login. {@code *} matches any text, and every other character
   * matches itself. The empty pattern selects all records; no other selects a record without a login.
   */
  public static boolean selects(String pattern, String login) {
    if (pattern.isEmpty() || login.isEmpty()) {
      return pattern.isEmpty();
    }
    String[] literals = pattern.split("\\*", -1);
    if (literals.length == 1) {
      return pattern.equals(login);
    }
    int at = literals[0].length();
    for (int i = 1; i < literals.length - 1; i++) {
      int found = login.indexOf(literals[i], at);
      if (found < 0) {
        return false;
      }
      at = found + literals[i].length();
    }
    String suffix = literals[literals.length - 1];
    return login.startsWith(literals[0]) && login.endsWith(suffix) && at + suffix.length() <= login.length();
  }
}
