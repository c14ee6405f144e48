package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.api.access.EscapedIds;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.ShardHolder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the holders of recovery shards that the subject is, or has registered. They are root key items with the holder's
 * name, because a holder reads shards from the backup target, which leaves no record here.
 */
record HolderItems(ScanContext scan) {

  private static final int SYSTEM = 0;

  static boolean isAboutHolder(Item item) {
    return !item.finding.name().isEmpty();
  }

  /** Present and former holders whose name, or an address of whose key, is one of the subject's names. */
  List<Finding> ofSubject() {
    if (scan.incident().id.scope() != null || !scan.opening().type().isIdentity()) {
      return List.of();
    }
    List<String> names = Stream.concat(Stream.of(EscapedIds.toReadable(scan.opening().name())),
        scan.incident().items(Kind.LOGIN).stream().map(item -> item.finding.name()))
        .map(
            name -> name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf(':')) + 1).toLowerCase(Locale.ROOT))
        .toList();
    return scan.store().metadata().entries(SYSTEM, RecordKind.SHARD_HOLDERS.name(), 0).stream()
        .flatMap(entry -> addedBy(entry)
            .filter(
                holder -> names.contains(holder.name()) || holder.key().addresses().stream().anyMatch(names::contains))
            .map(holder -> findingOf(holder).addEntry(entry).addOrigin(Finding.DIRECT)))
        .toList();
  }

  /** The holders whose keys this entry registered, or all of them if it lowered their threshold. */
  List<Finding> changedBy(long entry) {
    if (entry == 0) {
      return List.of();
    }
    HolderRegistration after = registrationAt(entry);
    return (after.threshold() < registrationAt(entry - 1).threshold() ? after.holders().stream() : addedBy(entry))
        .map(HolderItems::findingOf).toList();
  }

  Status statusOf(Item item) {
    String name = item.finding.name();
    String label = "shard holder " + name;
    String detail = item.finding.operations().isEmpty()
        ? "this holder has the name or address of " + scan.subjectName()
        : scan.subjectName() + " registered this holder's key, or lowered the threshold";
    HolderRegistration current = registrationAt(Long.MAX_VALUE);
    Optional<ShardHolder> registered = current.holders().stream().filter(holder -> item.finding.entries().stream()
        .anyMatch(entry -> registrationAt(entry).find(name).orElseThrow().key().isSameAs(holder.key()))).findFirst();
    if (registered.isPresent()) {
      return Status.exposed(label, detail + "; a holder receives a shard of every root key, so remove this one unless"
          + " the right person alone has key " + registered.get().key().fingerprint(),
          "spike operator holders remove " + registered.get().name());
    }
    return scan.store().state().requireCluster().validRootEpochs().stream()
        .anyMatch(root -> root.startSequence() < current.lastWithdrawal())
            ? Status.exposed(label, detail + "; the holder is removed, but the root key is not replaced yet",
                "spike status")
            : Status.of(State.UNKNOWN, label, detail + "; the holder is removed, but keeps the shards of earlier root"
                + " keys; confirm that " + scan.subjectName()
                + " cannot reach their threshold, or else treat the root key as compromised",
                List.of(scan.resolveCommand(item)));
  }

  private Stream<ShardHolder> addedBy(long entry) {
    HolderRegistration before = registrationAt(entry - 1);
    return registrationAt(entry).holders().stream().filter(holder -> !holder.key().isRevoked()
        && before.find(holder.name()).filter(old -> old.key().isSameAs(holder.key())).isEmpty());
  }

  private HolderRegistration registrationAt(long entry) {
    return HolderRegistration.of(scan.store().metadata().read(SYSTEM, RecordKind.SHARD_HOLDERS, "", entry));
  }

  private static Finding findingOf(ShardHolder holder) {
    return Item.newFinding(Kind.ROOT_KEY, holder.name());
  }
}
