package io.spike.store.segment;

import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.audit.StorageSettings;
import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.node.NodeErasure;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.SectionList;
import io.spike.store.proto.StoredSection;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** The command for an {@link AccessBatch}. It is accepted only if all its sections are new and use current keys. */
public record RecordBatch(SectionList batch) implements Command {

  /** Throws {@link IllegalArgumentException} for a malformed batch. */
  public RecordBatch {
    require(NodeErasure.isValidNodeName(batch.getNode()));
    require(batch.getSectionsCount() > 0 && batch.getSectionsCount() <= Section.MAX_PER_BATCH);
    Set<Integer> tenants = new HashSet<>();
    for (StoredSection stored : batch.getSectionsList()) {
      Section section = Section.decode(stored.getSection());
      require(tenants.add(section.tenant()) && section.start() > 0 && section.first() > 0);
      // One ordinal is left for a gap record.
      require(section.last() >= section.first() && section.last() - section.first() < Section.ORDINALS - 1);
    }
  }

  @Override
  public EntryKind kind() {
    return EntryKind.ACCESS_BATCH;
  }

  @Override
  public Optional<BlindedName> fixedStream() {
    return Optional.of(BlindedName.NONE);
  }

  @Override
  public void writeTo(io.spike.store.proto.Command.Builder out) {
    out.setRecordBatch(batch);
  }

  @Override
  public Decision decide(LogView log) {
    if (log.tenant() != 0 || !StorageSettings.of(log::head).enabled()) {
      return Decision.refuse(new Refusal.Malformed());
    }
    long sequence = log.sequence() + 1;
    SegmentChanges changes = new SegmentChanges(log.rows());
    NavigableMap<byte[], StoredSection> byLeaf = new TreeMap<>(Arrays::compareUnsigned);
    for (StoredSection stored : batch.getSectionsList()) {
      Section proposed = Section.decode(stored.getSection());
      OptionalInt epoch = log.keyEpoch(proposed.tenant());
      if (epoch.isEmpty()) {
        return Decision.refuse(new Refusal.TenantUnknown());
      }
      if (epoch.getAsInt() != AuditEnvelope.epoch(stored.getRecords().toByteArray())) {
        return Decision.refuse(new Refusal.StaleEpoch());
      }
      byte[] headKey = RowKeys.head(proposed.tenant(), Subject.AUDIT, NodeErasure.stream(batch.getNode()));
      AccessRecordProgress progress = AccessRecordProgress.decodeOrEmpty(log.rows().get(Family.HEADS, headKey));
      if (progress.covers(proposed.start(), proposed.first())) {
        return Decision.refuse(new Refusal.NothingNew());
      }
      long previous = progress.processStart() == proposed.start() ? progress.highestNumber() : 0;
      Section section = new Section(proposed.tenant(), proposed.start(), proposed.first(), proposed.last(),
          proposed.first() - previous - 1, proposed.root());
      byLeaf.put(section.leaf(),
          StoredSection.newBuilder().setSection(wrap(section.encode())).setRecords(stored.getRecords()).build());
      changes.add(Change.put(Family.HEADS, headKey,
          new AccessRecordProgress(sequence, section.start(), section.last()).encode()));
    }
    changes.put(SegmentKeys.sections(sequence),
        SectionList.newBuilder().addAllSections(byLeaf.values()).build().toByteArray());
    return changes
        .accept(new AccessBatch(MerkleTree.of(List.copyOf(byLeaf.keySet())).root(byLeaf.size()), batch.getNode()));
  }
}
