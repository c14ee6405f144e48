package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves items on the caller's word.
 *
 * @param id the incident
 * @param items the IDs of up to 1,000 items
 * @param reason recorded in the log
 * @param seen {@code scanned} of the response that showed these items; an item that has changed since is refused
 * @param force whether to accept items that have {@code needsForce}
 */
@Json(required = {"id", "items", "reason", "seen"})
public record ResolveIncidentRequest(String id, List<String> items, String reason, @Nullable Position seen,
    @OmitEmpty boolean force) {

  public static final int MAX_ITEMS = 1000;

  public ResolveIncidentRequest {
    items = List.copyOf(items);
  }
}
