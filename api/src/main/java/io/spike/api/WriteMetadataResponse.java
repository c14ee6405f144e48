package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a metadata update.
 *
 * @param warnings why the update may not have the intended effect, such as a tenant's setting that overrides it
 * @param err null on success
 */
@Json
public record WriteMetadataResponse(List<String> warnings, @Nullable ErrorCode err) {

  public WriteMetadataResponse {
    warnings = List.copyOf(warnings);
  }
}
