package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's mount aliases.
 *
 * @param mounts sorted by path
 */
@Json
public record MountsAnswer(List<Mount> mounts, @Nullable ErrorCode err) {}
