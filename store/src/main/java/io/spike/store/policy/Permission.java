package io.spike.store.policy;

import io.spike.store.cluster.FeatureLevel;
import java.util.Arrays;
import java.util.Optional;

/**
 * What a policy can grant: the five permissions of Go SPIKE, and parts of {@link #READ} and {@link #WRITE}. Codes are
 * part of the storage format and never reused.
 */
public enum Permission {
  /** Get a secret and its metadata. */
  READ(1, "read"),
  /** Put, delete, undelete and destroy a secret. */
  WRITE(2, "write"),
  /** List names. */
  LIST(3, "list"),
  /** Use the cipher. */
  EXECUTE(4, "execute"),
  /** All of them. */
  SUPER(5, "super"),
  /**
   * Put or patch a secret: the part of {@link #WRITE} that cannot delete. Metadata is excluded, because it can expire
   * versions.
   */
  PUT(6, "put"),
  /** Get a secret's metadata and key names: {@link #READ} without the values. */
  METADATA(7, "metadata"),
  /** Get a secret's values: {@link #READ} without {@link #METADATA}. */
  GET(8, "get"),
  /** Soft-delete versions. */
  DELETE(9, "delete"),
  /** Restore deleted and expired versions. */
  UNDELETE(10, "undelete");

  private final int code;
  private final String wireName;

  Permission(int code, String wireName) {
    this.code = code;
    this.wireName = wireName;
  }

  /** The stored code, 1 to 255. */
  public int code() {
    return code;
  }

  /** Its name in the API. */
  public String wireName() {
    return wireName;
  }

  /** Whether a policy that grants this permission also grants {@code other}. */
  public boolean includes(Permission other) {
    return this == other || this == SUPER || this == other.parent();
  }

  /** The permission of Go SPIKE that this one is, or is a part of. */
  public Permission parent() {
    return switch (this) {
      case METADATA, GET -> READ;
      case PUT, DELETE, UNDELETE -> WRITE;
      case READ, WRITE, LIST, EXECUTE, SUPER -> this;
    };
  }

  int minFeatureLevel() {
    return switch (this) {
      case READ, WRITE, LIST, EXECUTE, SUPER -> FeatureLevel.FIRST;
      case PUT -> FeatureLevel.PUT_PERMISSION;
      case METADATA -> FeatureLevel.METADATA_PERMISSION;
      case GET, DELETE, UNDELETE -> FeatureLevel.GET_AND_DELETE_PERMISSIONS;
    };
  }

  /** The permission of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static Permission of(int code) {
    return Arrays.stream(values()).filter(permission -> permission.code == code).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("permission " + code + " is unknown"));
  }

  /** Looks up a permission by its exact name in the API. */
  public static Optional<Permission> ofWireName(String wireName) {
    return Arrays.stream(values()).filter(permission -> permission.wireName.equals(wireName)).findFirst();
  }
}
