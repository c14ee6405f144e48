package io.spike.nexus.cipher;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.LogPosition;
import io.spike.store.tenant.TenantMutation;

/** Takes the key that a Go deployment encrypted with, so that a tenant's cipher opens what it left behind. Thread-safe. */
public final class CipherKeyImport {

  private static final int SYSTEM = 0;

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;

  /** Writes through {@code writer}. */
  public CipherKeyImport(EventStore store, Tenants tenants, Reader reader, Writer writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
  }

  /**
   * Takes a key; whether it was not there before.
   *
   * @param name of the tenant whose cipher is to decrypt with it, empty for the system tenant
   * @param key {@link Crypto#KEY} bytes; stays with the caller
   */
  public Result<Boolean> take(Call call, String name, byte[] key) throws Exception {
    reader.confirm(call.deadline());
    try (SecretBytes candidate = SecretBytes.copyOf(key)) {
      if (store.isRootKey(candidate)) {
        throw Failure.badRequest("key is this cluster's root key, which the cipher never uses");
      }
    }
    int tenant = tenants.existingOrNew(call, name);
    LogPosition before = store.state().position();
    if (store.cipherKeys(tenant).hasImported(key)) {
      return new Result<>(false, before);
    }
    return new Result<>(true,
        writer.write(call, SYSTEM, new TenantMutation.ImportCipherKey(tenant, name, key)).position());
  }
}
