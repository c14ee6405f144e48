package io.spike.store.policy;

import java.util.Arrays;
import java.util.Optional;

/**
 * What a policy can grant: the five permissions of Go SPIKE, {@link #PUT} and {@link #METADATA}.
 * Codes are part of the storage format and
 * never reused.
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
  METADATA(7, "metadata");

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
    return this == other || this == SUPER || (this == WRITE && other == PUT) || (this == READ && other == METADATA);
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
