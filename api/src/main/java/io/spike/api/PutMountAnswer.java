package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The result of writing a mount alias.
 *
 * @param changed false if the alias already had this folder
 */
@Json
public record PutMountAnswer(boolean changed, @Nullable ErrorCode err) {}
