package io.spike.nexus.secret;

import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.Crypto;
import io.spike.store.secret.Secret;
import java.util.Optional;

/**
 * The decrypted values of one version.
 *
 * @param json the stored form, the JSON text of an object or null; wiped on close
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SecretValue(Secret.Version version, byte[] json) implements AutoCloseable {

  /** Decrypts a version's values; empty if they were removed. */
  static Optional<SecretValue> read(EventStore store, Secret.Version version) {
    return SecretValueAccess.of(store).value(version).map(json -> new SecretValue(version, json));
  }

  @Override
  public void close() {
    Crypto.wipe(json);
  }

  /** Shows only the version number. */
  @Override
  public String toString() {
    return "SecretValue[version " + version.number() + "]";
  }
}
