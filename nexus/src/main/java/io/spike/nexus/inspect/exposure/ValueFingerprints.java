package io.spike.nexus.inspect.exposure;

import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.secret.Secret;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes salted digests of stored values. The salt is random and never stored. Thread-safe. */
final class ValueFingerprints {

  private final EventStore store;
  private final ValueSplitter splitter;
  private final byte[] salt = Crypto.random(Crypto.KEY_BYTES);

  /** The digest of one string or number below a top-level key. */
  record Fingerprint(String key, ByteBuffer digest) {}

  ValueFingerprints(EventStore store, ValueSplitter splitter) {
    this.store = store;
    this.splitter = splitter;
  }

  /** Of the version that an entry wrote; empty if its value was destroyed or pruned. */
  Optional<List<Fingerprint>> of(long entry) {
    return store.secrets().value(new Secret.Version(0, entry, 0, 0, 0)).map(json -> {
      List<Fingerprint> found = new ArrayList<>();
      try {
        splitter.forEach(json, (key, text) -> {
          if (text.length > 0) {
            found.add(new Fingerprint(key, ByteBuffer.wrap(Crypto.sha256(salt, text))));
          }
        });
      } finally {
        Crypto.wipe(json);
      }
      return found;
    });
  }
}
