package io.spike.store.entry;

import java.nio.ByteBuffer;

/**
 * What a tenant or one of its scopes uses, or what an entry changes of that: a head of its own, written with the entry. Immutable.
 *
 * @param secrets that have a version with a value, hidden or not
 * @param versions of them whose values are there
 * @param bytes of these values as they are stored, padding included
 * @param policies in force
 */
public record Use(long secrets, long versions, long bytes, long policies) {

  /** Nothing. */
  public static final Use NONE = new Use(0, 0, 0, 0);
  private static final int FORMAT = 1;

  /** Both together. */
  public Use plus(Use other) {
    return new Use(secrets + other.secrets, versions + other.versions, bytes + other.bytes, policies + other.policies);
  }

  /** The difference. */
  public Use minus(Use other) {
    return new Use(secrets - other.secrets, versions - other.versions, bytes - other.bytes, policies - other.policies);
  }

  /** Where the head of a tenant's use lies, among those of the system tenant. */
  public static Blinded stream(int tenant) {
    return stream(tenant, 0);
  }

  /** The same of one of its scopes, by number; 0 is the whole tenant. */
  public static Blinded stream(int tenant, int scope) {
    return new Blinded(Integer.toUnsignedLong(scope), Integer.toUnsignedLong(tenant));
  }

  /** The stored head, as docs/verify.md lays it out. */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 * 4).putShort((short) FORMAT).putLong(secrets).putLong(versions).putLong(bytes)
        .putLong(policies).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Use decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "head of a tenant's use");
    return new Use(in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }
}
