package io.spike.bench;

import io.spike.cli.line.CommandException;
import java.util.Locale;

/** The nodes of a cluster that receive a benchmark's requests. */
enum Target {
  /** The leader, as clients do once they know it. */
  LEADER,
  /** All followers, in any order. */
  FOLLOWERS,
  /** All nodes, in any order. */
  ALL;

  /** Parses a flag value; throws for an unknown name. */
  static Target parse(String flag, String name) throws CommandException {
    for (Target target : values()) {
      if (target.toString().equalsIgnoreCase(name))
        return target;
    }
    throw CommandException.usage(flag + " must be leader, followers or all, not '" + name + "'.");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
