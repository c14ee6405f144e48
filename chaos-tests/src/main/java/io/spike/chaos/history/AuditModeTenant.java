package io.spike.chaos.history;

import java.util.Locale;

/**
 * The test's tenants, one for each audit recording mode and named after it. {@code FOLDED} aggregates repeated reads
 * into one record, {@code FULL} records each read, and {@code STRICT} commits the record before it responds.
 */
public enum AuditModeTenant {
  FOLDED, FULL, STRICT;

  public String tenant() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The prefix of the tenant's paths. */
  public String pathPrefix() {
    return "tenants/" + tenant() + "/";
  }

  public static AuditModeTenant of(int number) {
    return values()[Math.floorMod(number, values().length)];
  }
}
