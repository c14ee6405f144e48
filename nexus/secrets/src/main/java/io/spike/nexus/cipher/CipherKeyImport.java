package io.spike.nexus.cipher;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.CipherKeyAccess;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.LogPosition;
import io.spike.store.tenant.TenantMutation;

/**
 * Imports a key of the original Go SPIKE, so that a tenant can still decrypt the ciphertexts made there. Thread-safe.
 */
public final class CipherKeyImport {

  private static final int SYSTEM_TENANT = 0;

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;

  public CipherKeyImport(EventStore store, Tenants tenants, LogReader reader, LogWriter writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
  }

  /**
   * Imports a key and returns whether it was new.
   *
   * @param name the tenant's name; empty for the system tenant
   * @param key {@link Crypto#KEY_BYTES} bytes, still owned by the caller
   */
  public Result<Boolean> importKey(Call call, String name, byte[] key) throws Exception {
    reader.catchUp(call.deadline());
    try (SecretBytes candidate = SecretBytes.copyOf(key)) {
      if (store.keys().isRootKey(candidate)) {
        throw Failure.badRequest("key is this cluster's root key and cannot be imported as a cipher key");
      }
    }
    int tenant = tenants.getOrCreate(call, name);
    LogPosition before = store.state().position();
    if (CipherKeyAccess.of(store).keys(tenant).hasImported(key)) {
      return new Result<>(false, before);
    }
    return new Result<>(true,
        writer.write(call, SYSTEM_TENANT, new TenantMutation.ImportCipherKey(tenant, name, key)).position());
  }
}
