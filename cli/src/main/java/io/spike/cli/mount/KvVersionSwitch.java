package io.spike.cli.mount;

import io.spike.api.MountType;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes a change of a mount alias after which clients' paths mean something else. */
public final class KvVersionSwitch {

  private KvVersionSwitch() {}

  /** Empty unless the path changes from one KV version to the other. A type is null if there is no alias. */
  public static Optional<String> warning(String path, @Nullable MountType before, @Nullable MountType after) {
    String mount = path.endsWith("/") ? path : path + "/";
    MountType builtIn = mount.equals("secret/") ? MountType.KV2 : null;
    MountType from = before == null ? builtIn : before;
    MountType to = after == null ? builtIn : after;
    if (from == MountType.KV2 && to == MountType.KV1)
      return Optional.of(mount + " changes from KV version 2 to 1: a request to " + mount
          + "destroy/db then writes the secret destroy/db, and destroys nothing; move version 2 clients to another mount");
    if (from == MountType.KV1 && to == MountType.KV2)
      return Optional.of(mount + " changes from KV version 1 to 2: " + mount + "db then returns 404, and " + mount
          + "data/db is the secret db; move version 1 clients to another mount");
    return Optional.empty();
  }
}
