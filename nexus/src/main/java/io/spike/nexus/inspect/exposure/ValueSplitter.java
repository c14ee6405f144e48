package io.spike.nexus.inspect.exposure;

import java.util.function.BiConsumer;

/** Splits the stored form of a version into its values. */
@FunctionalInterface
public interface ValueSplitter {
  /** Gives each string and number, at any depth, as UTF-8 text with its top-level key. */
  void forEach(byte[] stored, BiConsumer<String, byte[]> each);
}
