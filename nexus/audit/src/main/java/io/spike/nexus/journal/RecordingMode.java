package io.spike.nexus.journal;

import io.spike.store.log.LogState;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.util.Locale;

/** How a tenant's access records (the audit records of allowed requests) are written to the replicated log. */
public enum RecordingMode {
  /**
   * The repeats of a read become one record with a count and the first and last time, at least every ten minutes. So do
   * other identical requests beyond ten in about a second.
   */
  FOLDED,
  /** One record per response. */
  FULL,
  /** One record per response, committed before the response is sent. */
  STRICT;

  /** A tenant's mode in {@code state}; {@link #FOLDED} by default. */
  public static RecordingMode of(LogState state, int tenant) {
    Tenant known = state.tenants().get(tenant);
    return known == null ? FOLDED : of(known);
  }

  public static RecordingMode of(Tenant tenant) {
    return values()[(int) tenant.settings().get(TenantSetting.RECORDING)];
  }

  /** The name used in the API. */
  public String apiName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Looks up a tenant's mode. */
  @FunctionalInterface
  public interface TenantModeLookup {
    RecordingMode of(int tenant);
  }
}
