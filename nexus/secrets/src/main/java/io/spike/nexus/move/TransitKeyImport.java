package io.spike.nexus.move;

import io.spike.api.secret.TransitPaths;
import io.spike.nexus.call.Failure;
import io.spike.nexus.transit.TransitRules;
import io.spike.store.StoredTransitKeys;
import io.spike.store.StoredTransitKeys.Slot;
import io.spike.store.move.Inventory;
import io.spike.store.move.MovedTransitKey;
import io.spike.store.proposal.Mutation;
import io.spike.store.transit.TransitKey;
import java.util.List;

/** Imports the transit keys of one chunk. */
final class TransitKeyImport {

  private static final String REENCRYPT = "decrypt its ciphertexts in the source cluster and encrypt them again in this one";

  private final ChunkImport run;
  private final StoredTransitKeys keys;

  TransitKeyImport(ChunkImport run) {
    this.run = run;
    this.keys = StoredTransitKeys.of(run.store);
  }

  void importAll() throws Exception {
    for (String name : run.missingInSource(Inventory.Section.KEYS, tenant -> keys.list(tenant).names().stream(),
        run.chunk.transitKeys().stream().map(MovedTransitKey::name))) {
      try (Slot slot = find(name)) {
        if (isImported(slot)) {
          run.destroy(describe(name), "delete it, so that its ciphertexts cannot be decrypted",
              () -> run.submit(run.marked(keys.list(run.tenant.orElseThrow()).remove(slot))));
        } else {
          run.report(describe(name), ChunkImport.ONLY_HERE);
        }
      }
    }
    // A key's settings can refer to its new versions, so they wait for those.
    if (!run.isPreparing()) {
      for (MovedTransitKey moved : run.chunk.transitKeys()) {
        importKey(moved.name(), moved.key());
      }
    }
  }

  private static String describe(String name) {
    return "transit key " + name;
  }

  private Slot find(String name) {
    return run.tenant.map(tenant -> keys.find(tenant, name)).orElseGet(() -> new Slot(name, 0, null));
  }

  private boolean isImported(Slot slot) {
    return run.provenanceAt(slot.sequence()) == Provenance.IMPORTED;
  }

  private void importKey(String name, TransitKey exported) throws Exception {
    String what = describe(name);
    String nameError = TransitPaths.nameError(name);
    if (nameError != null) {
      run.report(what, nameError);
      return;
    }
    try (Slot slot = find(name)) {
      TransitKey local = slot.key();
      if (local == null) {
        create(slot, exported);
      } else if (!local.sharesHistoryWith(exported)) {
        replace(slot, local, exported);
      } else if (local.firstVersion() > exported.firstVersion() && !local.followsVault()) {
        reportOtherVersions(slot, local, exported, exported.isImported(exported.firstVersion())
            ? "it was trimmed or configured since its import from Vault, so earlier versions are not added to this cluster"
            : "it was trimmed in this cluster");
      } else if (local.latestVersion() > exported.latestVersion()) {
        reportOtherVersions(slot, local, exported, "it was rotated in this cluster");
      } else {
        update(slot, local, exported);
      }
    }
  }

  private void reportOtherVersions(Slot slot, TransitKey local, TransitKey exported, String cause) throws Exception {
    addVersions(slot, local, exported);
    run.report(describe(slot.name()),
        cause + ", which had " + versionsOf(local) + "; the source has " + versionsOf(exported));
  }

  private void create(Slot slot, TransitKey exported) throws Exception {
    String what = describe(slot.name());
    if (run.provenanceAt(slot.sequence()) == Provenance.LOCAL) {
      run.report(what,
          "it was deleted in this cluster and is not created again; delete it in the source too, or " + REENCRYPT);
    } else if (run.tenant.isPresent()) {
      StoredTransitKeys.KeyList list = keys.list(run.tenant.get());
      try {
        TransitRules.requireRoom(list);
      } catch (Failure e) {
        run.report(what, String.valueOf(e.message()));
        return;
      }
      run.add(what, () -> run.submit(run.marked(list.add(slot, exported, reason(exported)))));
    }
  }

  /** A key's versions have no gaps, so those of the source cannot be added to these. */
  private void replace(Slot slot, TransitKey local, TransitKey exported) throws Exception {
    String what = describe(slot.name());
    boolean isTrimmed = exported.firstVersion() > local.latestVersion();
    if (isImported(slot)) {
      run.destroy(what, "destroy " + versionsOf(local) + ", which the source has " + (isTrimmed ? "trimmed" : "deleted")
          + ", and import " + versionsOf(exported), () -> write(slot, exported));
    } else if (isTrimmed || local.firstVersion() > exported.latestVersion()) {
      run.report(what,
          "it was changed in this cluster, and one side has trimmed all versions of the other; " + REENCRYPT);
    } else {
      run.report(what,
          "this cluster has a different key with this name, or both clusters have rotated it; " + REENCRYPT);
    }
  }

  /** Makes one write: the most complete one that is allowed. */
  private void update(Slot slot, TransitKey local, TransitKey exported) throws Exception {
    String what = describe(slot.name());
    boolean isTrimmed = local.firstVersion() < exported.firstVersion();
    boolean hasOtherSettings = !local.settings().equals(exported.settings());
    if (!isImported(slot)) {
      if (isTrimmed || hasOtherSettings) {
        run.report(what, ChunkImport.CHANGED_HERE);
      }
    } else if (isTrimmed && run.destroy(what, "destroy its versions below " + exported.firstVersion()
        + ", which the source has trimmed, and take the source's settings", () -> write(slot, exported))) {
      return;
    } else if (hasOtherSettings) {
      try (TransitKey extended = local.withVersionsOf(exported);
          TransitKey next = extended.withSettingsOf(exported)) {
        if (run.change(what, "take the source's settings", () -> write(slot, next))) {
          return;
        }
      }
    }
    addVersions(slot, local, exported);
  }

  private void addVersions(Slot slot, TransitKey local, TransitKey exported) throws Exception {
    try (TransitKey next = local.withVersionsOf(exported)) {
      if (!next.hasSameContentAs(local)) {
        run.add(describe(slot.name()), () -> write(slot, next));
      }
    }
  }

  /** A key with local changes gets no mark, which would let a later import undo them. */
  private void write(Slot slot, TransitKey next) throws Exception {
    List<Mutation> mutations = List.of(slot.replace(next, reason(next)));
    run.submit(isImported(slot) ? run.marked(mutations) : mutations);
  }

  private static String reason(TransitKey key) {
    return "import up to version " + key.latestVersion();
  }

  private static String versionsOf(TransitKey key) {
    return key.versionCount() == 1
        ? "version " + key.firstVersion()
        : "versions " + key.firstVersion() + " to " + key.latestVersion();
  }
}
