package io.spike.client.audit;

import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditSpan;
import io.spike.client.audit.SpanVerifier.Numbered;
import io.spike.identity.ProtobufFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Checks the content that a proof discloses for log entries against the salted hashes (commitments) in those entries,
 * and collects it as readable records. The proof format calls an entry's payloads {@code parts} and its access records
 * {@code answers}. Not thread-safe.
 */
final class EntryContentVerifier {

  private static final int POLICY_WRITTEN = 48;

  private final boolean requiresPolicyTexts;
  private final OptionalLong onlyTenant;
  /** The latest access record for each tenant and node. */
  private final Map<String, RecordNumber> latestRecords = new HashMap<>();
  private List<Numbered> records = new ArrayList<>();
  private final RemovalTracker removals = new RemovalTracker();
  private long removedCount;

  private record RecordNumber(long runId, long number) {}

  /**
   * @param requiresPolicyTexts whether policy texts must be disclosed
   * @param onlyTenant the tenant whose sections batches must disclose; empty for all
   */
  EntryContentVerifier(boolean requiresPolicyTexts, OptionalLong onlyTenant) {
    this.onlyTenant = onlyTenant;
    this.requiresPolicyTexts = requiresPolicyTexts;
  }

  /**
   * Returns each entry added since the last call, followed by its access records in order, including any gap before
   * them.
   */
  List<Numbered> drainRecords() {
    List<Numbered> drained = records;
    records = new ArrayList<>();
    return drained;
  }

  /** Registers a proven supporting entry that is not one of the added entries. */
  void addSupportingEntry(StoredEntry stored) {
    removals.recordProvenEntry(stored);
  }

  /** Counts the entries whose content is missing. Throws unless the log records its removal. */
  long verifiedRemovedCount() throws UnprovenException {
    removals.requireAccountedFor();
    return removedCount;
  }

  void add(AuditSpan.Entry entry, StoredEntry stored) throws UnprovenException {
    boolean isPolicy = requiresPolicyTexts && stored.kind() == POLICY_WRITTEN;
    List<OpenedPart> parts = entry.parts();
    boolean hasText = isPolicy && parts.size() == 2;
    Descriptor descriptor = BundleVerifier.verifiedDescriptor(hasText ? parts.subList(0, 1) : parts, stored);
    AuditRecord record = BundleVerifier.toAuditRecord(stored, descriptor);
    if (stored.kind() != AccessSection.ACCESS_RECORDED && !entry.answers().isEmpty()) {
      throw new UnprovenException("the proof attaches access records to an entry whose type cannot contain them");
    }
    BatchVerifier.verify(entry, stored, onlyTenant);
    List<AccessSection> sections = AccessSection.of(entry, stored);
    records.add(new Numbered(stored.sequence(), sections.isEmpty() ? 0 : -1, record,
        hasText
            ? PolicySummary.of(BundleVerifier.verifiedContent(parts.get(1), PolicySummary.PAYLOAD_NUMBER, stored))
            : "",
        descriptor == null ? "" : descriptor.login()));
    boolean lacksPayload = (isPolicy && !hasText)
        || (stored.commitments().containsKey(BundleVerifier.DESCRIPTOR_PAYLOAD) && parts.isEmpty());
    if (lacksPayload || sections.stream().anyMatch(section -> section.records().isEmpty())) {
      removedCount++;
    }
    removals.recordProvenEntry(stored);
    if (lacksPayload) {
      removals.markMissing(stored.tenant(), stored.sequence(),
          SpanRecord.isDenial(stored) ? RemovalTracker.DENIAL : RemovalTracker.OTHER);
    }
    for (AccessSection section : sections) {
      addGapBefore(section, stored, record);
      addAccessRecords(section, stored.sequence(), record);
    }
  }

  private void addGapBefore(AccessSection section, StoredEntry stored, AuditRecord entryRecord) {
    RecordNumber before = latestRecords.put(section.tenant() + " " + section.node(),
        new RecordNumber(section.runId(), section.last()));
    long lastKnown = before != null && before.runId == section.runId() ? before.number : 0;
    boolean isPredecessorKnown = before != null || stored.previousSequence() == 0;
    long missing = section.missing().orElse(isPredecessorKnown ? section.first() - 1 - lastKnown : 0);
    if (missing > 0) {
      String gap = "answers " + (section.first() - missing) + " to " + (section.first() - 1) + " of " + section.node();
      records.add(new Numbered(stored.sequence(), section.ordinal(section.records().size()),
          new AuditRecord(entryRecord.time(), section.tenant(), entryRecord.kind(), 0, null, gap, null,
              "missing in the log", null, "record answers"),
          ""));
    }
  }

  private void addAccessRecords(AccessSection section, long sequence, AuditRecord entryRecord)
      throws UnprovenException {
    if (section.records().isEmpty()) {
      removals.markMissing(section.tenant(), sequence, RemovalTracker.ACCESS_RECORDS);
    } else if (!section.hasCommittedRecords()) {
      throw new UnprovenException(
          "the access records do not match entry " + sequence + ": one is missing or was modified");
    }
    for (int i = 0; i < section.records().size(); i++) {
      ProtobufFields<UnprovenException> fields = ProtobufFields.read(section.records().get(i),
          UnprovenException::malformedPayload);
      records.add(new Numbered(sequence, section.ordinal(i),
          new AuditRecord(entryRecord.time(), section.tenant(), entryRecord.kind(), 0, fields.text(1), fields.text(3),
              fields.text(4), fields.text(8), fields.text(5), fields.text(2)),
          "", fields.text(13)));
    }
  }
}
