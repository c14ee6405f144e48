package io.spike.nexus.proof;

import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditSpan;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessFrame;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.history.LoggedEntry;
import io.spike.store.segment.Section;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decrypts what spans and histories disclose of an entry. The content of sealed and erased tenants is left out. */
final class EntryDiscloser {

  /** The overhead per entry or section: field names, salts, and hashes of the subtrees up to the next one. */
  private static final int OVERHEAD_BYTES = 1000;

  private final EventStore store;
  private final Predicate<Section> isDisclosed;
  private final boolean withPolicyText;

  EntryDiscloser(EventStore store, Predicate<Section> isDisclosed, boolean withPolicyText) {
    this.store = store;
    this.isDisclosed = isDisclosed;
    this.withPolicyText = withPolicyText;
  }

  /** The tenants whose content the entry discloses. */
  List<Integer> tenantsOf(LoggedEntry logged) {
    return logged.sections().isEmpty()
        ? logged.tenants()
        : logged.sections().stream().filter(isDisclosed).map(Section::tenant).toList();
  }

  /** @throws SealedException if the keys of an unsealed tenant have not arrived yet */
  AuditSpan.Entry disclose(LoggedEntry logged) {
    Header header = logged.header();
    if (header.kind() == EntryKind.ACCESS_BATCH) {
      return new AuditSpan.Entry(logged.bytes(), List.of(), new byte[0], List.of(), discloseSections(logged));
    }
    Optional<AccessFrame> frame = header.kind() == EntryKind.ACCESS_RECORDED
        ? frame(logged, header.tenant())
        : Optional.empty();
    return new AuditSpan.Entry(logged.bytes(), hasKeys(header.tenant()) ? disclosePayloads(logged) : List.of(),
        seed(frame), records(frame));
  }

  private List<OpenedPart> disclosePayloads(LoggedEntry logged) {
    Header header = logged.header();
    List<OpenedPart> parts = new ArrayList<>();
    logged.descriptor().ifPresent(d -> parts.add(new OpenedPart(PayloadType.DESCRIPTOR.code(), d.salt(), d.content())));
    if (withPolicyText && header.kind() == EntryKind.POLICY_WRITTEN) {
      store.history().policyText(header.sequence())
          .ifPresent(text -> parts.add(new OpenedPart(PayloadType.VALUE.code(), text.salt(), text.content())));
    }
    return parts;
  }

  private AuditSpan.Batch discloseSections(LoggedEntry logged) {
    List<Section> all = logged.sections();
    List<AuditSpan.BatchSection> disclosed = new ArrayList<>();
    SortedSet<Long> leaves = new TreeSet<>();
    for (int i = 0; i < all.size(); i++) {
      if (isDisclosed.test(all.get(i))) {
        Optional<AccessFrame> frame = frame(logged, all.get(i).tenant());
        disclosed.add(new AuditSpan.BatchSection(i, all.get(i).encode(), seed(frame), records(frame)));
        leaves.add((long) i);
      }
    }
    return new AuditSpan.Batch(all.size(), Section.tree(all).multiProof(leaves, all.size()), disclosed);
  }

  private Optional<AccessFrame> frame(LoggedEntry logged, int tenant) {
    return hasKeys(tenant) ? logged.frame(tenant) : Optional.empty();
  }

  private static byte[] seed(Optional<AccessFrame> frame) {
    return frame.map(AccessFrame::seed).orElse(new byte[0]);
  }

  private static List<byte[]> records(Optional<AccessFrame> frame) {
    return frame.map(AccessFrame::records).orElse(List.of());
  }

  private boolean hasKeys(int number) {
    Tenant tenant = store.state().tenants().get(number);
    return tenant == null || !tenant.isSealedOrErased();
  }

  /** An estimate of the bytes that an entry adds to a proof, before base64. */
  static long size(AuditSpan.Entry entry) {
    AuditSpan.Batch batch = entry.batch();
    return entry.entry().length + entry.parts().stream().mapToLong(part -> part.content().length).sum()
        + size(entry.answers())
        + (batch == null ? 0 : batch.sections().stream().mapToLong(section -> size(section.records())).sum());
  }

  private static long size(List<byte[]> records) {
    return OVERHEAD_BYTES + records.stream().mapToLong(record -> record.length + 4).sum();
  }
}
