package io.spike.store.entry;

import java.nio.ByteBuffer;

/**
 * What a tenant or scope (a folder with its own quotas) stores, or the change that one log entry makes to that. Updated
 * atomically with the entry. Immutable.
 *
 * @param secrets secrets that have a version with a value, soft-deleted or not
 * @param versions versions that still have their value
 * @param bytes stored size of these values, padding included
 * @param policies active policies
 */
public record Usage(long secrets, long versions, long bytes, long policies) {

  public static final Usage NONE = new Usage(0, 0, 0, 0);
  private static final int FORMAT = 1;

  public Usage plus(Usage other) {
    return new Usage(secrets + other.secrets, versions + other.versions, bytes + other.bytes,
        policies + other.policies);
  }

  public Usage minus(Usage other) {
    return new Usage(secrets - other.secrets, versions - other.versions, bytes - other.bytes,
        policies - other.policies);
  }

  /** The stream name of a tenant's usage head, which is stored in the system tenant. */
  public static BlindedName stream(int tenant) {
    return stream(tenant, 0);
  }

  /** The stream name of a scope's usage head; scope 0 is the whole tenant. */
  public static BlindedName stream(int tenant, int scope) {
    return new BlindedName(Integer.toUnsignedLong(scope), Integer.toUnsignedLong(tenant));
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 * 4).putShort((short) FORMAT).putLong(secrets).putLong(versions).putLong(bytes)
        .putLong(policies).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Usage decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "tenant usage head");
    return new Usage(in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }
}
