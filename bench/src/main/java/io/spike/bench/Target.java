package io.spike.bench;

import io.spike.cli.CommandException;
import java.util.Locale;

/** The nodes that receive requests. */
enum Target {
  /** The leader, as clients do once they know it. */
  LEADER,
  /** All that follow, in no order. */
  FOLLOWERS,
  /** Every node, in no order. */
  ALL;

  /** That of a flag; throws when there is none of this name. */
  static Target named(String flag, String name) throws CommandException {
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
