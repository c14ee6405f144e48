package io.spike.api;

import io.spike.api.secret.TenantLimit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The scopes of a tenant that have their own limits.
 *
 * @param parts the changed scope, or all that the caller may see, sorted by folder
 */
@Json
public record TenantPartsAnswer(List<Part> parts, @Nullable ErrorCode err) {

  /**
   * One scope.
   *
   * @param part its folder within the tenant
   * @param limits the limits that are set, by {@link TenantLimit} name
   * @param use the usage, by the same names
   */
  @Json
  public record Part(String part, Map<String, Long> limits, Map<String, Long> use) {}
}
