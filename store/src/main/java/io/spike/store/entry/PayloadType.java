package io.spike.store.entry;

/**
 * The types of payload: data that is stored next to a log entry and, unlike the entry, can be removed. Codes are part
 * of the storage format.
 */
public enum PayloadType {
  /** Who, what, why: protobuf Descriptor. */
  DESCRIPTOR(1),
  /** The secret's value: protobuf Value. */
  VALUE(2),
  /** Wrapped keys and share set coefficients. Kept in the column family {@code keys}. */
  KEYS(3),
  /** The request fingerprint; removed together with its record in the deduplication window. */
  REQUEST(4);

  private final int code;

  PayloadType(int code) {
    this.code = code;
  }

  /** The stored code, 1 to 4. */
  public int code() {
    return code;
  }

  /** The type of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static PayloadType of(int code) {
    return switch (code) {
      case 1 -> DESCRIPTOR;
      case 2 -> VALUE;
      case 3 -> KEYS;
      case 4 -> REQUEST;
      default -> throw new IllegalArgumentException("payload type " + code + " is unknown");
    };
  }
}
