package io.spike.api;

/**
 * A mount alias: a path at which Vault's clients find a folder as a KV engine, or a transit engine.
 *
 * @param path the mount path, such as {@code kv/} or {@code team/kv/}
 * @param folder the folder within the tenant, with a trailing slash; empty for the whole tenant, and for transit
 * @param type the engine
 */
@Json
public record Mount(String path, String folder, @JsonField(absent = "KV2") MountType type) {
  /** An alias for KV version 2. */
  public Mount(String path, String folder) {
    this(path, folder, MountType.KV2);
  }

  /** Whether one of the two mount paths contains the other; {@code other} ends with a slash. */
  public boolean overlaps(String other) {
    return path.startsWith(other) || other.startsWith(path);
  }
}
