package io.spike.nexus.move;

import io.spike.api.TenantImportAnswer.Loss;
import io.spike.store.CipherKeyAccess;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.CipherKeys;
import java.util.List;

/**
 * Selects the cipher keys of a tenant export. Only a superuser gets the imported ones, because such a key can be the
 * root key of a whole Go SPIKE deployment, and a pilot can export to a recipient of its own.
 */
final class ExportedCipherKeys {

  static final Loss ALL_OMITTED = new Loss("cipher keys",
      "a cluster exports them from feature level " + FeatureLevel.EXPORTED_CIPHER_KEYS + "; finish the source's upgrade"
          + " and export again, or decrypt the data of 'spike cipher encrypt' before you erase the tenant there");
  static final Loss IMPORTED_OMITTED = new Loss("imported cipher keys",
      "only a superuser's export has the keys from Go SPIKE and from earlier moves; have a superuser export the tenant,"
          + " or decrypt the data of those keys before you erase the tenant in the source");
  /** Precedes the fingerprint of an omitted key among the first chunk's manual items. */
  static final String ITEM_PREFIX = "imported cipher key ";

  private final CipherKeys keys;
  private final boolean hasFeatureLevel;
  private final boolean isSuperuser;

  ExportedCipherKeys(EventStore store, int tenant, boolean isSuperuser) {
    this.keys = CipherKeyAccess.of(store).keys(tenant);
    this.hasFeatureLevel = store.state().requireCluster().featureLevel() >= FeatureLevel.EXPORTED_CIPHER_KEYS;
    this.isSuperuser = isSuperuser;
  }

  /** The caller wipes them. */
  List<byte[]> copy() {
    if (!hasFeatureLevel) {
      return List.of();
    }
    return isSuperuser ? keys.copyAll() : keys.copyOwn();
  }

  /** The names by which an import finds the omitted keys that its cluster lacks. */
  List<String> omittedItems() {
    return hasFeatureLevel && !isSuperuser
        ? keys.importedFingerprints().stream().map(ITEM_PREFIX::concat).toList()
        : List.of();
  }

  List<Loss> omissions() {
    if (!hasFeatureLevel) {
      return List.of(ALL_OMITTED);
    }
    return omittedItems().isEmpty() ? List.of() : List.of(IMPORTED_OMITTED);
  }
}
