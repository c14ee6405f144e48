package io.spike.api;

/** The consistency of a read; the value of the header {@link Headers#CONSISTENCY}. */
public sealed interface Consistency {

  /** The default. */
  Consistency LINEARIZABLE = new Linearizable();
  /** See {@link Local}. */
  Consistency LOCAL = new Local();

  /** Reflects every write that any node acknowledged before the read began. Requires a quorum. */
  record Linearizable() implements Consistency {

    @Override
    public String toString() {
      return "linearizable";
    }
  }

  /** Reflects the log at least up to a position, such as that of an earlier response. Contacts no other node. */
  record AtLeast(Position position) implements Consistency {

    private static final String PREFIX = "at-least=";

    @Override
    public String toString() {
      return PREFIX + position;
    }
  }

  /** Reflects whatever the responding node has applied, and may be stale. Contacts no other node. */
  record Local() implements Consistency {

    @Override
    public String toString() {
      return "local";
    }
  }

  /**
   * Parses {@code linearizable}, {@code at-least=1.42} or {@code local}, as {@code toString} writes them. Throws {@link
   * IllegalArgumentException} for anything else.
   */
  static Consistency parse(String text) {
    if (text.startsWith(AtLeast.PREFIX)) {
      return new AtLeast(Position.parse(text.substring(AtLeast.PREFIX.length())));
    }
    return switch (text) {
      case "linearizable" -> LINEARIZABLE;
      case "local" -> LOCAL;
      default -> throw new IllegalArgumentException(
          "invalid consistency '" + text + "': expected linearizable, at-least=<position> or local");
    };
  }
}
