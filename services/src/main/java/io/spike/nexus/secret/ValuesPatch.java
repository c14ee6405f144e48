package io.spike.nexus.secret;

import java.util.Set;

/** Derives a secret's new values from its existing ones. Called again after a concurrent write. */
@FunctionalInterface
public interface ValuesPatch {

  /** Takes and returns values in their stored JSON form. The service wipes both arrays. */
  byte[] apply(byte[] json) throws Exception;

  /** Depends only on the request, never on the stored values. */
  default boolean canChange(String key) {
    return true;
  }

  /** A patch that sets or removes only these top-level keys. */
  static ValuesPatch of(Set<String> keys, ValuesPatch patch) {
    return new ValuesPatch() {
      @Override
      public byte[] apply(byte[] json) throws Exception {
        return patch.apply(json);
      }

      @Override
      public boolean canChange(String key) {
        return keys.contains(key);
      }
    };
  }
}
