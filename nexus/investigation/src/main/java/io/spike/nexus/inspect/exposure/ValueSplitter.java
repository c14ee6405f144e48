package io.spike.nexus.inspect.exposure;

import io.spike.api.ScalarConsumer;

/** Splits the stored form of a version into its values. */
@FunctionalInterface
public interface ValueSplitter {
  /** Gives each string and number, at any depth, as UTF-8 text, and wipes it afterwards. */
  void forEach(byte[] stored, ScalarConsumer each);
}
