package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.LogStore;
import java.nio.ByteBuffer;

/**
 * Operations with the keys that this node holds; none of them returns a key. Thread-safe; except for {@link #isRootKey}, throws
 * {@link SealedException} while sealed.
 */
public final class StoredKeys {

  private final LogStore log;
  private final SealManager sealManager;
  private final TenantHeldKeyManager tenantHeldKeys;

  StoredKeys(LogStore log, SealManager sealManager, TenantHeldKeyManager tenantHeldKeys) {
    this.log = log;
    this.sealManager = sealManager;
    this.tenantHeldKeys = tenantHeldKeys;
  }

  /** Whether {@code candidate} is a valid root key for the applied state; constant-time. */
  public boolean isRootKey(SecretBytes candidate) {
    Cluster cluster = log.state().requireCluster();
    return cluster.validRootEpochs().stream()
        .anyMatch(epoch -> RootKey.matches(candidate, cluster.clusterId(), epoch.number(), epoch.keyCheck()));
  }

  /** The log key's signature of an incident's report; 64 bytes. */
  public byte[] signIncidentReport(byte[] page) {
    byte[] label = Labels.INCIDENT_REPORT.bytes();
    byte[] hash = Crypto.sha256(page);
    try (SecretBytes key = sealManager.requireUnsealed().keys().logKey()) {
      return Ed25519.sign(key, ByteBuffer.allocate(label.length + hash.length).put(label).put(hash).array());
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }

  public PageCursors cursors() {
    return new PageCursors(sealManager);
  }

  /** The cipher keys of an existing tenant; still owned by the store. */
  CipherKeys cipherKeys(int tenant) {
    return sealManager.requireUnsealed().keys().cipherKeysOf(tenant)
        .orElseThrow(() -> new SealedException("the cipher keys of tenant " + tenant + " are not loaded"));
  }

  /** False for a tenant whose keys are not loaded. */
  public boolean hasImportedCipherKeys(int tenant) {
    return sealManager.requireUnsealed().keys().cipherKeysOf(tenant).filter(CipherKeys::hasAnyImported).isPresent();
  }

  /** Whether this node has a tenant's tenant-held key. */
  public boolean hasTenantHeldKey(int tenant) {
    return tenantHeldKeys.hasKey(tenant);
  }

  /**
   * Whether this node can decrypt a tenant's data, which it loads on first use. False if the tenant is sealed or its
   * tenant-held key is not here yet.
   */
  public boolean isTenantLoaded(int tenant) {
    return !sealManager.requireUnsealed().isUnavailable(tenant);
  }
}
