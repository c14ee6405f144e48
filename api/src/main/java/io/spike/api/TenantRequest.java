package io.spike.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What somebody wants to do with a tenant; most actions take its name alone.
 *
 * @param tenantClass such as {@code enterprise}; null leaves it as it is
 * @param labels all of them, by name; null leaves them as they are
 * @param limits by the names of {@link TenantLimit}; those that are missing stay as they are, 0 is none
 * @param closedToOperator whether superusers get no values of it without a grant; null leaves it as it is
 * @param confirm the name again, for what cannot be taken back
 * @param policies that a new tenant begins with
 */
@Json
public record TenantRequest(@JsonField(pattern = "^[a-z0-9][a-z0-9-]{0,62}$") String name,
    @OmitEmpty @JsonField(name = "class") @Nullable String tenantClass, @OmitEmpty @Nullable Map<String, String> labels,
    @OmitEmpty Map<String, Long> limits, @OmitEmpty @Nullable Boolean closedToOperator, @OmitEmpty String confirm,
    @OmitEmpty List<PutPolicyRequest> policies) {

  /** The name alone. */
  public static TenantRequest of(String name) {
    return new TenantRequest(name, null, null, Map.of(), null, "", List.of());
  }
}
