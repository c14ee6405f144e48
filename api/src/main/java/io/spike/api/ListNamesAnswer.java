package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of secret names.
 *
 * @param names in byte order; may be empty even if more pages follow
 * @param next the cursor for the next page; empty for the last
 * @param err null on success
 */
@Json
public record ListNamesAnswer(List<Name> names, String next, @Nullable ErrorCode err) {

  public ListNamesAnswer {
    names = List.copyOf(names);
  }

  /** An error response. */
  public static ListNamesAnswer failed(ErrorCode err) {
    return new ListNamesAnswer(List.of(), "", err);
  }

  /**
   * A secret or a folder.
   *
   * @param path the full path; a folder's ends with a slash
   * @param folder whether it is a folder
   * @param deleted whether it has no live version
   * @param summary null unless it was requested, the secret is live, and the caller may read its metadata
   */
  @Json
  public record Name(String path, @OmitEmpty boolean folder, @OmitEmpty boolean deleted,
      @OmitEmpty @Nullable Summary summary) {

    /** Without a summary. */
    public Name(String path, boolean folder, boolean deleted) {
      this(path, folder, deleted, null);
    }
  }

  /**
   * The metadata of a listed secret.
   *
   * @param version the version that a get reads by default
   * @param lastUpdated when that version or the metadata last changed
   * @param expiryTime the earlier of the expiration date and the expiry of that version; null if there is neither
   * @param managed whether a rotation rule writes some of its keys
   * @param renewal when that version should be replaced; null if there is no such date
   */
  @Json
  public record Summary(long version, Instant lastUpdated, @OmitEmpty @Nullable Instant expiryTime,
      @OmitEmpty boolean managed, @OmitEmpty @Nullable Renewal renewal) {

    /** Of a secret without a renewal date. */
    public Summary(long version, Instant lastUpdated, @Nullable Instant expiryTime, boolean managed) {
      this(version, lastUpdated, expiryTime, managed, null);
    }

    /** Of a secret without managed keys. */
    public Summary(long version, Instant lastUpdated, @Nullable Instant expiryTime) {
      this(version, lastUpdated, expiryTime, false);
    }
  }
}
