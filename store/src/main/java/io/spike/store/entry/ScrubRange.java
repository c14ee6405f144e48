package io.spike.store.entry;

import java.util.HexFormat;

/**
 * A range of database rows that all nodes compare byte by byte to detect corruption, which is called a scrub. It starts
 * at a key in one column family and continues through the following families until {@code limit} bytes of keys and
 * values are read. The last row is read in full.
 *
 * @param family its number in docs/reference/verify.md, 1 to {@value #FAMILIES}
 * @param from the first key, not copied
 * @param limit bytes, at least 1
 */
public record ScrubRange(int family, byte[] from, int limit) {

  /** How many column families there are to compare. */
  public static final int FAMILIES = 6;
  /** Maximum bytes in one range. */
  public static final int MAX_LIMIT = 1 << 30;
  /** Maximum length of the start key; all keys in the store are shorter. */
  public static final int MAX_KEY = 64;

  /** Throws {@link IllegalArgumentException} for an invalid range. */
  public ScrubRange {
    if (family < 1 || family > FAMILIES || from.length > MAX_KEY || limit < 1 || limit > MAX_LIMIT) {
      throw new IllegalArgumentException("invalid scrub range: column family " + family + ", start key of "
          + from.length + " bytes, limit of " + limit + " bytes");
    }
  }

  /** The range that starts at the very first row. */
  public static ScrubRange first(int limit) {
    return new ScrubRange(1, new byte[0], limit);
  }

  /** Whether this range starts a full pass. */
  public boolean isFirst() {
    return family == 1 && from.length == 0;
  }

  /** A readable form for logs. */
  @Override
  public String toString() {
    return limit + " bytes of family " + family + " from key '" + HexFormat.of().formatHex(from) + "'";
  }
}
