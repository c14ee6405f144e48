package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The access that the caller now has.
 *
 * @param path that of the on-demand grant
 * @param until when it ends at the latest
 */
@Json
public record StartAccessResponse(String path, String level, Instant until, @Nullable ErrorCode err) {}
