package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The result of writing a mount alias.
 *
 * @param changed false if the alias already had this folder
 * @param access how the change affects access; absent if nothing changes
 */
@Json
public record PutMountAnswer(boolean changed, @Nullable ErrorCode err, @OmitEmpty @Nullable MountAccess access) {}
