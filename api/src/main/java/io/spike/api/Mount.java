package io.spike.api;

/**
 * A mount alias: a path at which Vault's clients find a folder as a KV version 2 engine.
 *
 * @param path the mount path, such as {@code kv/} or {@code team/kv/}
 * @param folder the folder within the tenant, with a trailing slash; empty for the whole tenant
 */
@Json
public record Mount(String path, String folder) {}
