package io.spike.store.move;

import io.spike.store.audit.AuditEvent;

/**
 * The audit retention and key custody of an exported tenant, which are stored separately from its other settings.
 *
 * @param accessDays retention of access records, 0 for unlimited
 * @param denialDays retention of denial records, 0 for unlimited
 * @param hasTenantHeldKey whether the tenant holds its own key
 */
public record MovedControls(int accessDays, int denialDays, boolean hasTenantHeldKey) {

  /** The defaults, also used for exports from earlier releases. */
  public static final MovedControls NONE = new MovedControls(0, 0, false);

  /** Throws {@link IllegalArgumentException} for a retention that the log would refuse. */
  public MovedControls {
    if (Math.min(accessDays, denialDays) < 0
        || Math.max(accessDays, denialDays) > AuditEvent.RetentionChanged.MAX_DAYS) {
      throw new IllegalArgumentException("its audit retention is out of range");
    }
  }
}
