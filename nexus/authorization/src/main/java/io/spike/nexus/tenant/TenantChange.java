package io.spike.nexus.tenant;

import io.spike.store.tenant.TenantSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A requested change to a tenant.
 *
 * @param settings the settings to change
 * @param tenantClass a free-form category; null to leave unchanged
 * @param labels the complete set; null to leave unchanged
 */
public record TenantChange(TenantSettings settings, @Nullable String tenantClass,
    @Nullable Map<String, String> labels) {

  public static TenantChange of(TenantSettings settings) {
    return new TenantChange(settings, null, null);
  }

  boolean changesDescription() {
    return tenantClass != null || labels != null;
  }
}
