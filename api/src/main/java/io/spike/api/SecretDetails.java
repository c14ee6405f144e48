package io.spike.api;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/details}, asked by a {@link GetSecretRequest}: all that is known about a secret but its values.
 *
 * @param path of it
 * @param currentVersion the version that a get without a number reads; 0 when none is live
 * @param maxVersions how many versions are kept
 * @param createdTime of the secret
 * @param updatedTime of its last change
 * @param readTime when its values were read the last time; null for never, and where the node does not know yet
 * @param casRequired whether a write must state the version it expects, by the secret's setting or its tenant's
 * @param deleteVersionAfter how long after it is written a new version expires, as a {@link GoDuration}; empty if it does not
 * @param customMetadata user-defined keys and values, sorted by key
 * @param versions newest first
 * @param err null on success
 */
@Json
public record SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime,
    Instant updatedTime, @OmitEmpty @Nullable Instant readTime, @OmitEmpty boolean casRequired,
    @OmitEmpty String deleteVersionAfter, @OmitEmpty Map<String, String> customMetadata, List<Version> versions,
    @Nullable ErrorCode err) {

  /** Copies the collections. */
  public SecretDetails {
    customMetadata = Collections.unmodifiableMap(new TreeMap<>(customMetadata));
    versions = List.copyOf(versions);
  }

  /** A secret with default settings and no custom metadata. */
  public SecretDetails(String path, long currentVersion, long maxVersions, Instant createdTime, Instant updatedTime,
      @Nullable Instant readTime, List<Version> versions, @Nullable ErrorCode err) {
    this(path, currentVersion, maxVersions, createdTime, updatedTime, readTime, false, "", Map.of(), versions, err);
  }

  /** The body of an error. */
  public static SecretDetails failed(ErrorCode err) {
    return new SecretDetails("", 0, 0, SecretMetadata.ZERO_TIME, SecretMetadata.ZERO_TIME, null, List.of(),
        err);
  }

  /**
   * One version.
   *
   * @param number from 1
   * @param state what readers get of it
   * @param restorable whether undelete brings it back
   * @param createdTime of the version
   * @param endedTime when it was deleted or destroyed; null while live
   * @param writtenBy the SPIFFE ID that wrote it; empty where that is not known any more
   * @param keys names without values, in byte order; empty for who may not read the secret, and where the value is gone
   * @param expiryTime when it expires or expired; null if it does not. An expired version is {@link State#DELETED}
   */
  @Json
  public record Version(@JsonField(name = "version") long number, State state, boolean restorable, Instant createdTime,
      @Nullable Instant endedTime, String writtenBy, List<String> keys, @OmitEmpty @Nullable Instant expiryTime) {

    /** Copies the list. */
    public Version {
      keys = List.copyOf(keys);
    }

    /** A version that does not expire. */
    public Version(long number, State state, boolean restorable, Instant createdTime, @Nullable Instant endedTime,
        String writtenBy, List<String> keys) {
      this(number, state, restorable, createdTime, endedTime, writtenBy, keys, null);
    }
  }

  /** What readers get of a version. */
  public enum State {
    /** Its values. */
    LIVE,
    /** Nothing, until it is brought back. */
    DELETED,
    /** Nothing for ever. */
    DESTROYED;

    /** The word on the wire. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The state of a word; throws {@link IllegalArgumentException} for any other. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }
}
