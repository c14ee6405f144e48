package io.spike.api;

import org.jspecify.annotations.Nullable;

/** One policy; null only on errors. */
public record PolicyAnswer(@Nullable PolicyDetails policy, @Nullable ErrorCode err) {}
