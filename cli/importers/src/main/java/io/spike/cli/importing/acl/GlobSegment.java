package io.spike.cli.importing.acl;

/** What one segment of a {@link PathGlob} matches. */
record GlobSegment(Kind kind, String text) {
  static final GlobSegment ANY = new GlobSegment(Kind.PREFIX, "");

  enum Kind {
    LITERAL, PREFIX,
    /** The value that the caller has for the variable of this name. */
    VARIABLE
  }

  static GlobSegment literal(String text) {
    return new GlobSegment(Kind.LITERAL, text);
  }

  static GlobSegment literalOrVariable(String text) {
    return text.matches("\\{\\{\\w+}}")
        ? new GlobSegment(Kind.VARIABLE, text.substring(2, text.length() - 2))
        : literal(text);
  }

  boolean isWildcard() {
    return kind == Kind.PREFIX;
  }

  /** Whether it matches all that {@code other} does, for every caller. */
  boolean covers(GlobSegment other) {
    return equals(other) || (isWildcard() && other.widened().text.startsWith(text));
  }

  GlobSegment widened() {
    return kind == Kind.VARIABLE ? ANY : this;
  }

  String toRegex() {
    return switch (kind) {
      case LITERAL -> PathGlob.escapeRegex(text);
      case PREFIX -> text.isEmpty() ? "[^/]+" : PathGlob.escapeRegex(text) + "[^/]*";
      case VARIABLE -> toString();
    };
  }

  @Override
  public String toString() {
    return switch (kind) {
      case LITERAL -> text;
      case PREFIX -> text + "+";
      case VARIABLE -> "{{" + text + "}}";
    };
  }
}
