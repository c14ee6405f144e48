package io.spike.store.move;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.Crypto;
import io.spike.store.proto.SecretTerms;
import java.util.List;
import java.util.Optional;

/**
 * A secret in a tenant export, with some or all of its versions. Times are nanoseconds since 1970.
 *
 * @param path relative to its tenant
 * @param maxVersions number of versions kept
 * @param metadata its encoded metadata; not copied, empty for none
 * @param versions ascending; empty for a path that has only metadata
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record MovedSecret(String path, long created, int maxVersions, byte[] metadata, List<Version> versions,
    Extent extent) {

  /**
   * How these versions relate to all of the secret's; meaningful only in a chunk with an {@link Inventory}.
   *
   * @param after the last version in earlier chunks; 0 for none
   * @param highest the last version in any chunk
   * @param count the number of versions in all chunks
   */
  public record Extent(long after, long highest, int count) {

    public static final Extent NONE = new Extent(0, 0, 0);
  }

  /** Whether two encoded metadata records differ at most in when they were written. */
  public static boolean isSameMetadata(byte[] one, byte[] other) {
    return withoutTimes(one).equals(withoutTimes(other));
  }

  private static SecretTerms withoutTimes(byte[] metadata) {
    try {
      return SecretTerms.parseFrom(metadata).toBuilder().clearCreated().clearUpdated().build();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the metadata is malformed", e);
    }
  }

  /** The state of a version. */
  public enum State {
    LIVE,
    /** Soft-deleted; can be undeleted. */
    HIDDEN,
    /** Permanently removed. */
    GONE
  }

  /**
   * One version.
   *
   * @param created when it was written
   * @param value JSON text (null or an object); empty if removed; not copied
   * @param sequence the entry that wrote it
   * @param author SPIFFE ID of the writer; empty if the log no longer has it
   */
  public record Version(long number, long created, State state, Optional<byte[]> value, long sequence, String author) {

    /** Shows only the number. */
    @Override
    public String toString() {
      return "Version[" + number + "]";
    }
  }

  /** Wipes the values. */
  void wipe() {
    versions.forEach(version -> version.value.ifPresent(Crypto::wipe));
  }

  /** Shows the number of versions but not the path. */
  @Override
  public String toString() {
    return "MovedSecret[" + versions.size() + " versions]";
  }
}
