package io.spike.store.history;

import java.io.IOException;

/** Stores archived segments by name. Thread-safe. */
public interface SegmentArchive {

  /** Stores an object atomically. A name always gets the same content. */
  void put(String name, byte[] content) throws IOException;

  byte[] get(String name) throws IOException;

  /** Does nothing if the object does not exist. */
  void delete(String name) throws IOException;
}
