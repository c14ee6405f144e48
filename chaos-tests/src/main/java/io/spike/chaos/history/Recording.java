package io.spike.chaos.history;

import java.util.Locale;

/** The audit recording modes. Each has a tenant of the same name. */
public enum Recording {
  FOLDED, FULL, STRICT;

  public String tenant() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The prefix of the tenant's paths. */
  public String prefix() {
    return "tenants/" + tenant() + "/";
  }

  public static Recording of(int number) {
    return values()[Math.floorMod(number, values().length)];
  }
}
