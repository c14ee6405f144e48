package io.spike.cli.importing.acl;

import java.util.List;
import java.util.Set;

/** A request about a secret in Vault, and the permission that allows it here. */
public enum KvOperation {
  READ("data/", "read", Permission.GET), CREATE("data/", "create", Permission.PUT), UPDATE("data/", "update",
      Permission.PUT), PATCH("data/", "patch", Permission.PUT), DELETE("data/", "delete", Permission.DELETE), LIST(
          "metadata/", "list", Permission.LIST), DELETE_VERSIONS("delete/", "update", Permission.DELETE), UNDELETE(
              "undelete/", "update", Permission.UNDELETE), DESTROY("destroy/", "update", Permission.WRITE), SUBKEYS(
                  "subkeys/", "read", Permission.METADATA), READ_METADATA("metadata/", "read",
                      Permission.METADATA), CREATE_METADATA("metadata/", "create", Permission.WRITE), UPDATE_METADATA(
                          "metadata/", "update", Permission.WRITE), PATCH_METADATA("metadata/", "patch",
                              Permission.WRITE), DELETE_METADATA("metadata/", "delete", Permission.WRITE);

  private final String folder;
  private final String capability;
  private final Permission permission;

  KvOperation(String folder, String capability, Permission permission) {
    this.folder = folder;
    this.capability = capability;
    this.permission = permission;
  }

  public static List<KvOperation> of(boolean isVersioned) {
    return isVersioned ? List.of(values()) : List.of(READ, CREATE, UPDATE, DELETE, LIST);
  }

  public String capability() {
    return capability;
  }

  public Permission permission() {
    return permission;
  }

  /** What precedes a secret's name in the request. */
  public String root(String mount, boolean isVersioned) {
    return isVersioned ? mount + folder : mount;
  }

  /** The operations that together give a caller all that this one does; empty if there are none. */
  public Set<KvOperation> substitutes() {
    return switch (this) {
      case PATCH -> Set.of(UPDATE);
      case PATCH_METADATA -> Set.of(UPDATE_METADATA);
      case SUBKEYS -> Set.of(READ);
      case DELETE -> Set.of(DELETE_VERSIONS);
      // Enough writes push out any older version.
      case DELETE_VERSIONS -> Set.of(DELETE, UPDATE);
      default -> Set.of();
    };
  }
}
