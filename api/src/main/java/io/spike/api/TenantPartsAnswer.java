package io.spike.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parts of a tenant that have limits of their own.
 *
 * @param parts the one that was changed, or all that the caller may see, by folder
 */
@Json
public record TenantPartsAnswer(List<Part> parts, @Nullable ErrorCode err) {

  /**
   * One of them.
   *
   * @param part its folder inside the tenant
   * @param limits by the names of {@link TenantLimit}, those that are set
   * @param use what it uses of them, by the same names
   */
  @Json
  public record Part(String part, Map<String, Long> limits, Map<String, Long> use) {}
}
