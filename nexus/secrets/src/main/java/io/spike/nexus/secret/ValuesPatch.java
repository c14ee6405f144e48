package io.spike.nexus.secret;

import java.util.List;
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

  /** The keys to remove whose absence is an error. */
  default List<String> requiredKeys() {
    return List.of();
  }

  /** A patch that sets or removes only these top-level keys. */
  static ValuesPatch of(Set<String> keys, ValuesPatch patch) {
    return of(keys, List.of(), patch);
  }

  /** Like {@link #of(Set, ValuesPatch)}, with {@link #requiredKeys}. */
  static ValuesPatch of(Set<String> keys, List<String> required, ValuesPatch patch) {
    return new ValuesPatch() {
      @Override
      public List<String> requiredKeys() {
        return required;
      }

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
