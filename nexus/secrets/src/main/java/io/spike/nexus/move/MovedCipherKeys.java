package io.spike.nexus.move;

import io.spike.store.CipherKeyAccess;
import io.spike.store.tenant.TenantMutation;
import java.util.List;

/** Imports the cipher keys of one chunk. They only decrypt here, so the source cannot read this cluster's blobs. */
record MovedCipherKeys(ChunkImport run) {

  private static final String WHAT = "cipher keys";

  void importAll() throws Exception {
    // Every tenant has a key. TenantImport reports what a file without an inventory lacks.
    if (run.chunk.number() == 0 && run.chunk.cipherKeys().isEmpty() && run.chunk.inventory().isPresent()) {
      run.report(WHAT, "the file has none: " + ExportedCipherKeys.ALL_OMITTED.why());
    }
    if (run.chunk.inventory().stream().flatMap(inventory -> inventory.manualItems().keySet().stream())
        .anyMatch(this::isMissingKey)) {
      run.report(ExportedCipherKeys.IMPORTED_OMITTED.what(), ExportedCipherKeys.IMPORTED_OMITTED.why());
    }
    if (!run.isAdding()) {
      return;
    }
    int tenant = run.tenant.orElseThrow();
    for (byte[] key : run.chunk.cipherKeys()) {
      if (!CipherKeyAccess.of(run.store).keys(tenant).has(key)) {
        // Without a mark, because no import changes or removes a cipher key.
        run.add(WHAT,
            () -> run.submit(List.of(new TenantMutation.ImportCipherKey(tenant, run.chunk.source().tenant(), key))));
      }
    }
  }

  private boolean isMissingKey(String item) {
    if (!item.startsWith(ExportedCipherKeys.ITEM_PREFIX)) {
      return false;
    }
    String fingerprint = item.substring(ExportedCipherKeys.ITEM_PREFIX.length());
    return run.tenant.filter(tenant -> CipherKeyAccess.of(run.store).keys(tenant).hasFingerprint(fingerprint))
        .isEmpty();
  }
}
