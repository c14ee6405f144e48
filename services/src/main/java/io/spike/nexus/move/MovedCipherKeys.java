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
      run.report(WHAT, "release 0.4.0 or earlier wrote the file, which has none; upgrade the source and export again, "
          + "or decrypt the data of 'spike cipher encrypt' before you erase the tenant there");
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
}
