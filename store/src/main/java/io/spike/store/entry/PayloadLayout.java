package io.spike.store.entry;

/**
 * Which payloads a log entry of a given kind must or may carry: a descriptor (who, what, why), a value, or wrapped
 * keys.
 */
public enum PayloadLayout {
  /** None, not even a descriptor, so a sealed node can propose it. */
  NOTHING,
  /** A descriptor (who, what, why). */
  DESCRIPTOR,
  /** A descriptor and a value. */
  VALUE,
  /** A descriptor and an optional value. */
  VALUE_IF_ANY,
  /** A descriptor and wrapped keys. */
  KEYS,
  /** A descriptor and optional wrapped keys. */
  KEYS_IF_ANY;

  /**
   * Whether the presence or absence of this payload is valid for such an entry; {@link PayloadType#REQUEST} depends on the
   * proposal instead.
   */
  public boolean permits(PayloadType type, boolean present) {
    return switch (type) {
      case DESCRIPTOR -> present == (this != NOTHING);
      case VALUE -> this == VALUE_IF_ANY || present == (this == VALUE);
      case KEYS -> this == KEYS_IF_ANY || present == (this == KEYS);
      case REQUEST -> true;
    };
  }
}
