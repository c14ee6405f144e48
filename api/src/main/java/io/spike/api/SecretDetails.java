package io.spike.api;

import io.spike.api.text.GoDuration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything about a secret except its values: the response to a {@link GetSecretRequest} on {@code POST
 * /v1/secrets/details}.
 *
 * @param path the secret's path
 * @param currentVersion the version that a get reads by default; 0 if the newest one is deleted or has expired
 * @param maxVersions how many versions are kept
 * @param createdTime when the secret was created
 * @param updatedTime when it last changed
 * @param readTime when its values were last read, except for up to ten minutes of repeats; null if never, or if the node does not know yet
 * @param casRequired whether writes must use check-and-set, by the secret's setting or its tenant's
 * @param deleteVersionAfter the lifetime of new versions, as a {@link GoDuration}; empty if they do not expire
 * @param customMetadata user-defined keys and values, sorted by key
 * @param attributes its type, labels and validity period; null if none are set
 * @param versions newest first
 * @param err null on success
 * @param nonSecretKeys the keys whose values exposure reports ignore, sorted
 * @param rotation its rotation rule and status; null if it has none
 * @param managedKeys the keys that its own or another secret's rotation rule writes, sorted
 * @param renewal when its current version should be replaced; null if there is no such date
 */
@Json
public record SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime,
    Instant updatedTime, @OmitEmpty @Nullable Instant readTime, @OmitEmpty boolean casRequired,
    @OmitEmpty String deleteVersionAfter, @OmitEmpty Map<String, String> customMetadata,
    @OmitEmpty @Nullable SecretAttributes attributes, List<Version> versions, @Nullable ErrorCode err,
    @OmitEmpty List<String> nonSecretKeys, @OmitEmpty @Nullable Rotation rotation,
    @OmitEmpty List<String> managedKeys, @OmitEmpty @Nullable Renewal renewal) {

  public SecretDetails {
    customMetadata = Collections.unmodifiableMap(new TreeMap<>(customMetadata));
    versions = List.copyOf(versions);
    nonSecretKeys = List.copyOf(nonSecretKeys);
    managedKeys = List.copyOf(managedKeys);
  }

  /** A secret without a renewal date. */
  public SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime, Instant updatedTime,
      @Nullable Instant readTime, boolean casRequired, String deleteVersionAfter, Map<String, String> customMetadata,
      @Nullable SecretAttributes attributes, List<Version> versions, @Nullable ErrorCode err,
      List<String> nonSecretKeys, @Nullable Rotation rotation, List<String> managedKeys) {
    this(path, currentVersion, maxVersions, createdTime, updatedTime, readTime, casRequired, deleteVersionAfter,
        customMetadata, attributes, versions, err, nonSecretKeys, rotation, managedKeys, null);
  }

  /** A secret without managed keys. */
  public SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime, Instant updatedTime,
      @Nullable Instant readTime, boolean casRequired, String deleteVersionAfter, Map<String, String> customMetadata,
      @Nullable SecretAttributes attributes, List<Version> versions, @Nullable ErrorCode err,
      List<String> nonSecretKeys,
      @Nullable Rotation rotation) {
    this(path, currentVersion, maxVersions, createdTime, updatedTime, readTime, casRequired, deleteVersionAfter,
        customMetadata, attributes, versions, err, nonSecretKeys, rotation, List.of());
  }

  /** A secret without non-secret keys or a rotation rule. */
  public SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime, Instant updatedTime,
      @Nullable Instant readTime, boolean casRequired, String deleteVersionAfter, Map<String, String> customMetadata,
      @Nullable SecretAttributes attributes, List<Version> versions, @Nullable ErrorCode err) {
    this(path, currentVersion, maxVersions, createdTime, updatedTime, readTime, casRequired, deleteVersionAfter,
        customMetadata, attributes, versions, err, List.of(), null);
  }

  /** A secret with default settings and no custom metadata. */
  public SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime, Instant updatedTime,
      @Nullable Instant readTime, List<Version> versions, @Nullable ErrorCode err) {
    this(path, currentVersion, maxVersions, createdTime, updatedTime, readTime, false, "", Map.of(), null, versions,
        err);
  }

  /** An error response. */
  public static SecretDetails failed(ErrorCode err) {
    return new SecretDetails("", 0, 0, SecretMetadata.ZERO_TIME, SecretMetadata.ZERO_TIME, null, List.of(),
        err);
  }

  /**
   * One version of a secret, without its values.
   *
   * @param number the version number, from 1
   * @param state whether it is live, deleted or destroyed
   * @param restorable whether it can be undeleted
   * @param createdTime when it was written
   * @param endedTime when it was deleted or destroyed; null while live
   * @param writtenBy the SPIFFE ID that wrote it; empty if no longer known
   * @param keys the key names in byte order; empty if the caller may not see them or the values were removed
   * @param expiryTime when it expires or expired; null if it has no expiry. An expired version is {@link State#DELETED}
   */
  @Json
  public record Version(@JsonField(name = "version") long number, State state, boolean restorable, Instant createdTime,
      @Nullable Instant endedTime, String writtenBy, List<String> keys, @OmitEmpty @Nullable Instant expiryTime) {

    public Version {
      keys = List.copyOf(keys);
    }

    /** A version that does not expire. */
    public Version(long number, State state, boolean restorable, Instant createdTime, @Nullable Instant endedTime,
        String writtenBy, List<String> keys) {
      this(number, state, restorable, createdTime, endedTime, writtenBy, keys, null);
    }
  }

  /** The state of a version. */
  public enum State {
    /** Readable. */
    LIVE,
    /** Unreadable until undeleted. */
    DELETED,
    /** Permanently removed. */
    DESTROYED;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a wire string; throws {@link IllegalArgumentException} if it is not recognized. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }
}
