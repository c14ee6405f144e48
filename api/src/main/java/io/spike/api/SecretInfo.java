package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A secret's attributes and timestamps, without its values.
 *
 * @param path the full path
 * @param version the version that a get reads by default; 0 if none is live
 * @param revision opaque text that changes whenever the current version or the metadata changes
 * @param attributes its type, labels and validity period
 * @param creationTimestamp when the secret was created
 * @param lastUpdated when its current version or its metadata last changed
 * @param expiryTime the earlier of its expiration date and the expiry of its current version; null if it has neither
 * @param renewal when its current version should be replaced; null if there is no such date
 */
@Json
public record SecretInfo(String path, long version, String revision, SecretAttributes attributes,
    Instant creationTimestamp, Instant lastUpdated, @OmitEmpty @Nullable Instant expiryTime,
    @OmitEmpty @Nullable Renewal renewal) {

  /** The revision of a path that has no metadata and has never had a version. */
  public static final String ABSENT = "0";

  /** A secret without a renewal date. */
  public SecretInfo(String path, long version, String revision, SecretAttributes attributes, Instant creationTimestamp,
      Instant lastUpdated, @Nullable Instant expiryTime) {
    this(path, version, revision, attributes, creationTimestamp, lastUpdated, expiryTime, null);
  }

  /** The renewal date, unless it comes from a certificate. */
  public @Nullable Instant explicitRenewBy() {
    return renewal == null || renewal.fromCertificate() ? null : renewal.renewBy();
  }
}
