package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Creates a mount alias or changes its folder or type.
 *
 * @param tenant the tenant that owns it; empty for the caller's own tenant if the caller is a tenant's pilot, and otherwise for the
 *     system tenant
 * @param path the mount path, such as {@code kv} or {@code team/kv}
 * @param folder the folder within the tenant; empty for the whole tenant, and for transit
 * @param createOnly fail with a conflict if the alias exists with another folder or type
 * @param dryRun only validate the request
 * @param type the engine. If absent, an alias keeps its type, and a new one is {@code kv2}
 */
@Json
public record PutMountRequest(@OmitEmpty String tenant, String path, String folder, @OmitEmpty boolean createOnly,
    @OmitEmpty boolean dryRun, @OmitEmpty @Nullable MountType type) {}
