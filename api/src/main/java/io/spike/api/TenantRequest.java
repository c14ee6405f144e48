package io.spike.api;

import io.spike.api.secret.TenantLimit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tenant operation; most need only the name.
 *
 * @param tenantClass such as {@code enterprise}; null to leave unchanged
 * @param labels the complete set; null to leave unchanged
 * @param limits by {@link TenantLimit} name; 0 for unlimited, and omitted limits are unchanged
 * @param closedToOperator whether superusers need break-glass access to access its values; null to leave unchanged
 * @param confirm the name again, for irreversible operations
 * @param policies the initial policies of a new tenant
 */
@Json
public record TenantRequest(@JsonField(pattern = "^[a-z0-9][a-z0-9-]{0,62}$") String name,
    @OmitEmpty @JsonField(name = "class") @Nullable String tenantClass, @OmitEmpty @Nullable Map<String, String> labels,
    @OmitEmpty Map<String, Long> limits, @OmitEmpty @Nullable Boolean closedToOperator, @OmitEmpty String confirm,
    @OmitEmpty List<PutPolicyRequest> policies) {

  /** A request with only the name. */
  public static TenantRequest of(String name) {
    return new TenantRequest(name, null, null, Map.of(), null, "", List.of());
  }
}
