package io.spike.nexus.cipher;

import io.spike.api.Consistency;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.CompromisedKeyGuard;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.CipherKeyAccess;
import io.spike.store.EventStore;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Runs an encryption or decryption with the keys of the caller's tenant. The caller is authorized as for a read, on a
 * state that includes every acknowledged revocation. Thread-safe.
 */
final class CallerCipherKeys {

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final Tenants tenants;
  private final Consumer<String> onEncryption;
  private final Map<Integer, KeyEntry> keyEntries = new ConcurrentHashMap<>();

  /** The entry that introduced a tenant's current cipher key. */
  private record KeyEntry(int epoch, long sequence) {}

  CallerCipherKeys(EventStore store, LogReader reader, LogWriter writer, Tenants tenants,
      Consumer<String> onEncryption) {
    this.onEncryption = onEncryption;
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.tenants = tenants;
  }

  /** Work that uses the keys. */
  @FunctionalInterface
  interface KeyOperation<T> {
    /** May be repeated if permissions change concurrently. */
    T apply(CipherKeys keys) throws Exception;
  }

  /** Runs an encryption. Like any first write, it creates a missing tenant if automatic creation is enabled. */
  <T> Result<T> runEncryption(Call call, KeyOperation<T> work) throws Exception {
    writer.admitEncryption(call);
    String name = call.principal().tenant();
    if (TenantPath.NAME.matcher(name).matches()) {
      tenants.getOrCreate(call, name);
    }
    Result<T> encrypted = reader.read(call, _ -> {
      int number = tenants.requireNumber(name);
      CompromisedKeyGuard.checkEncryption(store, number);
      return work.apply(CipherKeyAccess.of(store).keys(number));
    });
    onEncryption.accept(name);
    awaitBackup(call, tenants.requireNumber(name));
    return encrypted;
  }

  private void awaitBackup(Call call, int number) throws Exception {
    // A new key is loaded just before its state is published.
    Tenant tenant = Objects.requireNonNull(store.log().pendingState().tenants().get(number));
    if (reader.backupBarrier().covers(tenant.lastSequence())) {
      return;
    }
    KeyEntry key = keyEntries.get(number);
    if (key == null || key.epoch != tenant.cipherEpoch()) {
      Await.on(store.log().await(tenant.lastSequence()), call.deadline());
      key = new KeyEntry(tenant.cipherEpoch(), findKeyEntry(tenant));
      keyEntries.put(number, key);
    }
    reader.backupBarrier().beforeUse(key.sequence, call.deadline());
  }

  private long findKeyEntry(Tenant tenant) {
    Header header = store.log().requireEntry(Math.max(1, tenant.lastSequence())).header();
    while (header.kind() != EntryKind.CIPHER_KEY_ROTATED && header.previousSequence() != 0) {
      header = store.log().requireEntry(header.previousSequence()).header();
    }
    return header.sequence();
  }

  /**
   * Runs a decryption. A failure is reported only from the latest state, even if the caller accepts stale reads,
   * because the ciphertext may use a key that this node has not seen yet.
   */
  <T> Result<Optional<T>> runDecryption(Call call, KeyOperation<Optional<T>> work) throws Exception {
    Result<Optional<T>> decrypted = tryDecrypt(call, work);
    if (decrypted.value().isPresent() || call.mode().consistency() instanceof Consistency.Linearizable) {
      return decrypted;
    }
    reader.catchUp(call.deadline());
    return tryDecrypt(call, work);
  }

  /** Nothing decrypts for a tenant that does not exist. */
  private <T> Result<Optional<T>> tryDecrypt(Call call, KeyOperation<Optional<T>> work) throws Exception {
    return reader.read(call, _ -> {
      Optional<Integer> tenant = store.tenants().number(call.principal().tenant());
      return tenant.isEmpty() ? Optional.empty() : work.apply(CipherKeyAccess.of(store).keys(tenant.get()));
    });
  }
}
