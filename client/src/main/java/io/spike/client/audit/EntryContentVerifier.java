package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditSpan;
import io.spike.client.audit.SpanVerifier.Numbered;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the content that a proof discloses for log entries against the salted hashes (commitments) in those entries,
 * and collects it as readable records. The proof format calls an entry's payloads {@code parts} and its access records
 * {@code answers}. Not thread-safe.
 */
final class EntryContentVerifier {

  private static final byte[] SALT_LABEL = "spike/v1/record".getBytes(US_ASCII);
  private static final byte[] COMMITMENT_PREFIX = {2, 2};
  static final int ACCESS_RECORDED = 66;
  private static final int POLICY_WRITTEN = 48;
  private static final int HASH_BYTES = 32;

  private final boolean requiresPolicyTexts;
  /** The latest range of access record numbers for each tenant and node. */
  private final Map<String, AccessRange> latestRanges = new HashMap<>();
  private List<Numbered> records = new ArrayList<>();
  private final RemovalTracker removals = new RemovalTracker();
  private long removedCount;

  /** @param requiresPolicyTexts whether policy texts must be disclosed */
  EntryContentVerifier(boolean requiresPolicyTexts) {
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
    boolean hasAccessRecords = stored.kind() == ACCESS_RECORDED;
    records.add(new Numbered(stored.sequence(), hasAccessRecords ? -1 : 0, record,
        hasText
            ? PolicySummary.of(BundleVerifier.verifiedContent(parts.get(1), PolicySummary.PAYLOAD_NUMBER, stored))
            : "",
        descriptor == null ? "" : descriptor.login()));
    if (hasAccessRecords) {
      AccessRange found = AccessRange.of(entry.entry());
      found.gapAfter(latestRanges.put(record.tenant() + " " + found.node, found), stored.previousSequence() == 0)
          .ifPresent(gap -> records.add(new Numbered(stored.sequence(), entry.answers().size(),
              new AuditRecord(record.time(), record.tenant(), record.kind(), 0, null, gap, null, "missing in the log",
                  null, "record answers"),
              "")));
    }
    boolean lacksDescriptor = stored.commitments().containsKey(BundleVerifier.DESCRIPTOR_PAYLOAD) && parts.isEmpty();
    if (lacksDescriptor || isPolicy && !hasText || hasAccessRecords && entry.answers().isEmpty()) {
      removedCount++;
    }
    removals.recordProvenEntry(stored);
    if (lacksDescriptor || (isPolicy && !hasText)) {
      removals.markMissing(stored, SpanRecord.isDenial(stored) ? RemovalTracker.DENIAL : RemovalTracker.OTHER);
    }
    if (hasAccessRecords && entry.answers().isEmpty()) {
      removals.markMissing(stored, RemovalTracker.ACCESS_RECORDS);
    }
    if (hasAccessRecords && !entry.answers().isEmpty()) {
      addAccessRecords(entry, stored.sequence(), record);
    } else if (!hasAccessRecords && !entry.answers().isEmpty()) {
      throw new UnprovenException("the proof attaches access records to an entry whose type cannot contain them");
    }
  }

  /**
   * The numbers of the access records in an entry. A node numbers its records from 1 in each run of its process, which
   * {@code runId} identifies.
   */
  private record AccessRange(String node, long runId, long first, long last) {

    static AccessRange of(byte[] entry) {
      ByteBuffer eventData = ByteBuffer.wrap(entry);
      eventData.position(Short.toUnsignedInt(eventData.getShort(2)) + 4);
      long runId = eventData.getLong();
      long first = eventData.getLong();
      long last = eventData.getLong();
      byte[] node = new byte[eventData.position(eventData.position() + HASH_BYTES).getShort()];
      eventData.get(node);
      return new AccessRange(new String(node, US_ASCII), runId, first, last);
    }

    /**
     * Describes the records missing since the previous entry.
     *
     * @param before the previous range; null if unknown
     * @param isFirst whether the log has no earlier range
     */
    Optional<String> gapAfter(@Nullable AccessRange before, boolean isFirst) {
      long lastKnownNumber = before != null && before.runId == runId ? before.last : 0;
      return (isFirst || before != null) && first > lastKnownNumber + 1
          ? Optional.of("answers " + (lastKnownNumber + 1) + " to " + (first - 1) + " of " + node)
          : Optional.empty();
    }
  }

  private void addAccessRecords(AuditSpan.Entry entry, long sequence, AuditRecord entryRecord)
      throws UnprovenException {
    ByteBuffer eventData = ByteBuffer.wrap(entry.entry());
    eventData.position(Short.toUnsignedInt(eventData.getShort(2)) + 4 + 8);
    long first = eventData.getLong();
    long last = eventData.getLong();
    byte[] root = new byte[HASH_BYTES];
    eventData.get(root);
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    for (byte[] accessRecord : entry.answers()) {
      byte[] number = ByteBuffer.allocate(8).putLong(first + leaves.size()).array();
      byte[] salt = Sha256.of(SALT_LABEL, entry.seed(), number);
      byte[] length = ByteBuffer.allocate(4).putInt(accessRecord.length).array();
      leaves.put((long) leaves.size(),
          Sha256.of(new byte[]{0}, Sha256.of(COMMITMENT_PREFIX, salt, length, accessRecord)));
      ProtobufFields fields = ProtobufFields.read(accessRecord);
      records.add(new Numbered(sequence, leaves.size() - 1,
          new AuditRecord(entryRecord.time(), entryRecord.tenant(), entryRecord.kind(), 0, fields.text(1),
              fields.text(3),
              fields.text(4), fields.text(8), fields.text(5),
              fields.text(2)),
          "", fields.text(13)));
    }
    if (leaves.size() != last - first + 1
        || !Arrays.equals(root, PartialMerkleTree.root(leaves, 0, leaves.size(), new ArrayDeque<>()))) {
      throw new UnprovenException(
          "the access records do not match entry " + sequence + ": one is missing or was modified");
    }
  }
}
