package io.spike.cli.importing;

import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;

/**
 * Creates mount aliases, so that Vault clients find each imported KV mount, now a folder, at its old path. Existing
 * aliases are not changed.
 */
record MountImporter(SpikeClient client, String tenant, boolean dryRun, ImportReport report) {

  /** Throws {@link SpikeException} for errors that affect all mounts. */
  void createAlias(VaultMount mount) {
    String folder = mount.targetPath("");
    if (folder.isEmpty()) {
      return;
    }
    try {
      report.countMount(mount.path(), client
          .call(MountEndpoints.PUT_MOUNT, new PutMountRequest(tenant, mount.path(), folder, true, dryRun)).changed());
    } catch (SpikeException e) {
      switch (e.kind()) {
        case INVALID, CONFLICT, NOT_FOUND, CLOSED -> report.skipMount(mount.path(),
            "rejected by this cluster: " + e.getMessage() + "; its secrets are at secret/" + folder);
        case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw e;
      }
    }
  }
}
