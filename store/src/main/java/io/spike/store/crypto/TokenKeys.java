package io.spike.store.crypto;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The random keys that take over from the name keys after a compromise, to authenticate tokens, login state and requests.
 * Only the newest is used. The others stay until this object is closed, because a request may still hold one. Thread-safe.
 */
public final class TokenKeys implements AutoCloseable {

  private final NavigableMap<Integer, SecretBytes> byVersion = new ConcurrentSkipListMap<>();

  /** Takes ownership of the key. */
  public void add(int version, SecretBytes key) {
    if (byVersion.putIfAbsent(version, key) != null) {
      key.close();
    }
  }

  /** The version of the newest key; 0 if there is none. */
  public int version() {
    return byVersion.isEmpty() ? 0 : byVersion.lastKey();
  }

  SecretBytes newestOr(SecretBytes nameKey) {
    Map.Entry<Integer, SecretBytes> newest = byVersion.lastEntry();
    return newest == null ? nameKey : newest.getValue();
  }

  @Override
  public void close() {
    byVersion.values().forEach(SecretBytes::close);
  }
}
