package io.spike.api;

/** Receives the strings and numbers in a secret's values. */
@FunctionalInterface
public interface ScalarConsumer {
  /**
   * @param key the top-level key
   * @param name that of the innermost member that contains the text; {@code key} if it is not nested in an object
   * @param text UTF-8, which is wiped after the call
   */
  void accept(String key, String name, byte[] text);
}
