package io.spike.nexus.inspect.value;

/** How likely a value or word is a credential, in ascending order, and which matches therefore count. */
enum Sensitivity {
  /** A name, or the value of a name such as {@code port} or {@code user}. */
  SETTING,
  /** It looks like a setting, such as a host name, or is just a word of a text. */
  PLAIN,
  /** An ordinary word under an unknown name, in a version whose credentials are elsewhere. */
  DOUBTFUL,
  /** It may be a credential, and is listed for that reason. */
  UNKNOWN,
  /** Its name or position makes it a credential, although it could be a common word. */
  NAMED,
  /** It is a credential, and no setting equals it by chance. */
  DISTINCTIVE;

  private static final Sensitivity[] ALL = values();

  @SuppressWarnings("EnumOrdinal") // only in memory
  byte code() {
    return (byte) ordinal();
  }

  static Sensitivity of(int code) {
    return ALL[code];
  }

  boolean isAtLeast(Sensitivity other) {
    return compareTo(other) >= 0;
  }

  Sensitivity max(Sensitivity other) {
    return isAtLeast(other) ? this : other;
  }

  boolean isSensitive() {
    return isAtLeast(UNKNOWN);
  }

  /** Whether knowing a whole value of this kind exposes an equal one. */
  boolean exposesEqual(Sensitivity holder) {
    return holder.isAtLeast(NAMED) || countsIn(holder, false);
  }

  /**
   * Whether it counts that a term of this kind occurs in a text, where its words are of that kind. The password
   * {@code postgres} is not exposed by a URL's scheme, nor a very short one by the pieces of a random password.
   */
  boolean countsIn(Sensitivity occurrence, boolean isShort) {
    return switch (this) {
      case SETTING, PLAIN, DOUBTFUL -> false;
      case UNKNOWN -> isShort ? occurrence == UNKNOWN || occurrence == NAMED : occurrence.isSensitive();
      case NAMED -> isShort ? occurrence == NAMED : occurrence != SETTING;
      case DISTINCTIVE -> true;
    };
  }
}
