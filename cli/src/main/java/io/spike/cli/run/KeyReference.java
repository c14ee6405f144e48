package io.spike.cli.run;

import org.jspecify.annotations.Nullable;

/** One key of one secret, written as {@code PATH:KEY}. */
record KeyReference(String path, String key) {

  /** Null if the text has no path. Paths and keys can both contain colons, but only paths commonly have slashes. */
  static @Nullable KeyReference parse(String text) {
    int afterLastSlash = text.indexOf(':', text.lastIndexOf('/') + 1);
    int colon = afterLastSlash >= 0 ? afterLastSlash : text.indexOf(':');
    // A URL may contain a password, which must not reach the audit log as a path.
    if (colon < 1 || colon == text.length() - 1 || text.contains("://"))
      return null;
    return new KeyReference(text.substring(0, colon), text.substring(colon + 1));
  }

  @Override
  public String toString() {
    return path + ":" + key;
  }
}
