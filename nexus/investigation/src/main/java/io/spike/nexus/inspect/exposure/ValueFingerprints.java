package io.spike.nexus.inspect.exposure;

import io.spike.api.ScalarConsumer;
import io.spike.nexus.inspect.value.CredentialCandidates;
import io.spike.nexus.inspect.value.KeyedHash;
import io.spike.nexus.inspect.value.VersionValues;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogReads.StoredValue;
import io.spike.store.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Decrypts versions and hashes their values. The key of the hashes is random and never stored. Thread-safe. */
final class ValueFingerprints {

  private final EventStore store;
  private final ValueSplitter splitter;
  private final KeyedHash hash = KeyedHash.withRandomKey();

  ValueFingerprints(EventStore store, ValueSplitter splitter) {
    this.store = store;
    this.splitter = splitter;
  }

  /** Of the version that an entry wrote; empty if its value was destroyed or pruned. */
  Optional<VersionValues> of(long entry) {
    return decrypt(entry, this::hash);
  }

  VersionValues of(StoredValue stored) {
    return applyAndWipe(SecretValueAccess.of(store).decrypt(stored), this::hash);
  }

  Optional<VersionValues> withFields(long entry, Set<String> marks) {
    return decrypt(entry, json -> VersionValues.withFields(hash, each -> splitter.forEach(json, each), marks));
  }

  /** Of a credential that is not stored. */
  VersionValues withFields(String credential) {
    return applyAndWipe(credential.getBytes(StandardCharsets.UTF_8),
        text -> VersionValues.withFields(hash, each -> each.accept("password", "password", text), Set.of()));
  }

  private VersionValues hash(byte[] json) {
    return VersionValues.of(hash, each -> splitter.forEach(json, each), false);
  }

  /** Of a text that is not stored, as if it were a version's only key. */
  VersionValues ofText(String key, String text) {
    return applyAndWipe(text.getBytes(StandardCharsets.UTF_8),
        bytes -> VersionValues.withFields(hash, each -> each.accept(key, key, bytes), Set.of()));
  }

  /** Of only these keys in several versions, as credentials whatever their names are. */
  VersionValues ofCredentials(List<Long> entries, Collection<String> keys) {
    return VersionValues.of(hash, each -> entries.forEach(entry -> forEachValue(entry, (key, name, text) -> {
      if (keys.contains(key)) {
        each.accept(key, name, text);
      }
    })), true);
  }

  void forEachCredential(long entry, Consumer<String> action) {
    forEachValue(entry, (key, name, text) -> CredentialCandidates.in(key, name, text).forEach(action));
  }

  private void forEachValue(long entry, ScalarConsumer action) {
    decrypt(entry, json -> {
      splitter.forEach(json, action);
      return true;
    });
  }

  private <T> Optional<T> decrypt(long entry, Function<byte[], T> action) {
    // Every long scan passes here, and is interrupted once no client waits for it.
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("interrupted while comparing values");
    }
    return SecretValueAccess.of(store).value(new Secret.Version(0, entry, 0, 0, 0))
        .map(json -> applyAndWipe(json, action));
  }

  private static <T> T applyAndWipe(byte[] json, Function<byte[], T> action) {
    try {
      return action.apply(json);
    } finally {
      Crypto.wipe(json);
    }
  }
}
