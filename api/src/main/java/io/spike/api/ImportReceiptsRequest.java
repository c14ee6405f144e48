package io.spike.api;

/**
 * Selects one bucket of a tenant's import receipts.
 *
 * @param tenant empty for the system tenant
 * @param bucket 0 to 15: the first hexadecimal digit of its fingerprints
 */
@Json
public record ImportReceiptsRequest(@OmitEmpty String tenant, int bucket) {

  public static final int BUCKETS = 16;

  public static int bucketOf(String fingerprint) {
    return Character.digit(fingerprint.charAt(0), BUCKETS);
  }
}
