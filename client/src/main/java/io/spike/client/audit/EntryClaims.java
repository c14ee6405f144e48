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
final class EntryClaims {

  private static final byte[] LABEL = "spike/v1/record".getBytes(US_ASCII);
  private static final byte[] COMMITTED = {2, 2};
  static final int ACCESS_RECORDED = 66;
  private static final int POLICY_WRITTEN = 48;
  private static final int SEED = 32;

  private final boolean withTexts;
  /** The latest range of access record numbers for each tenant and node. */
  private final Map<String, AccessRange> known = new HashMap<>();
  private List<Numbered> records = new ArrayList<>();
  private final Removals removals = new Removals();
  private long closed;

  /** @param withTexts whether policy texts must be disclosed */
  EntryClaims(boolean withTexts) {
    this.withTexts = withTexts;
  }

  /**
   * Returns each entry added since the last call, followed by its access records in order, including any gap before
   * them.
   */
  List<Numbered> take() {
    List<Numbered> taken = records;
    records = new ArrayList<>();
    return taken;
  }

  /** Registers a proven supporting entry that is not one of the added entries. */
  void support(StoredEntry stored) {
    removals.proven(stored);
  }

  /** Counts the entries whose content is missing. Throws unless the log records its removal. */
  long closed() throws UnprovenException {
    removals.requireAccountedFor();
    return closed;
  }

  void add(AuditSpan.Entry entry, StoredEntry stored) throws UnprovenException {
    boolean isPolicy = withTexts && stored.kind() == POLICY_WRITTEN;
    List<OpenedPart> parts = entry.parts();
    boolean hasText = isPolicy && parts.size() == 2;
    Descriptor descriptor = BundleVerifier.descriptor(hasText ? parts.subList(0, 1) : parts, stored);
    AuditRecord record = BundleVerifier.record(stored, descriptor);
    boolean hasAccessRecords = stored.kind() == ACCESS_RECORDED;
    records.add(new Numbered(stored.sequence(), hasAccessRecords ? -1 : 0, record,
        hasText ? PolicySummary.of(BundleVerifier.verifiedContent(parts.get(1), PolicySummary.PART, stored)) : "",
        descriptor == null ? "" : descriptor.login()));
    if (hasAccessRecords) {
      AccessRange found = AccessRange.of(entry.entry());
      found.gapAfter(known.put(record.tenant() + " " + found.node, found), stored.previous() == 0)
          .ifPresent(gap -> records.add(new Numbered(stored.sequence(), entry.answers().size(),
              new AuditRecord(record.time(), record.tenant(), record.kind(), 0, null, gap, null, "missing in the log",
                  null, "record answers"),
              "")));
    }
    boolean lacksDescriptor = stored.commitments().containsKey(BundleVerifier.DESCRIPTOR) && parts.isEmpty();
    if (lacksDescriptor || isPolicy && !hasText || hasAccessRecords && entry.answers().isEmpty()) {
      closed++;
    }
    removals.proven(stored);
    if (lacksDescriptor || (isPolicy && !hasText)) {
      removals.markMissing(stored, SpanRecord.isDenial(stored) ? Removals.DENIAL : Removals.OTHER);
    }
    if (hasAccessRecords && entry.answers().isEmpty()) {
      removals.markMissing(stored, Removals.ACCESS_RECORDS);
    }
    if (hasAccessRecords && !entry.answers().isEmpty()) {
      addAccessRecords(entry, stored.sequence(), record);
    } else if (!hasAccessRecords && !entry.answers().isEmpty()) {
      throw new UnprovenException("the proof attaches access records to an entry whose type cannot contain them");
    }
  }

  /** The range of access record numbers in an entry. */
  private record AccessRange(String node, long start, long first, long last) {

    static AccessRange of(byte[] entry) {
      ByteBuffer facts = ByteBuffer.wrap(entry);
      facts.position(Short.toUnsignedInt(facts.getShort(2)) + 4);
      long start = facts.getLong();
      long first = facts.getLong();
      long last = facts.getLong();
      byte[] node = new byte[facts.position(facts.position() + SEED).getShort()];
      facts.get(node);
      return new AccessRange(new String(node, US_ASCII), start, first, last);
    }

    /**
     * Describes the records missing since the previous entry.
     *
     * @param before the previous range; null if unknown
     * @param isFirst whether the log has no earlier range
     */
    Optional<String> gapAfter(@Nullable AccessRange before, boolean isFirst) {
      long known = before != null && before.start == start ? before.last : 0;
      return (isFirst || before != null) && first > known + 1
          ? Optional.of("answers " + (known + 1) + " to " + (first - 1) + " of " + node)
          : Optional.empty();
    }
  }

  private void addAccessRecords(AuditSpan.Entry entry, long sequence, AuditRecord of)
      throws UnprovenException {
    ByteBuffer facts = ByteBuffer.wrap(entry.entry());
    facts.position(Short.toUnsignedInt(facts.getShort(2)) + 4 + 8);
    long first = facts.getLong();
    long last = facts.getLong();
    byte[] root = new byte[SEED];
    facts.get(root);
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    for (byte[] accessRecord : entry.answers()) {
      byte[] number = ByteBuffer.allocate(8).putLong(first + leaves.size()).array();
      byte[] salt = Sha256.of(LABEL, entry.seed(), number);
      byte[] length = ByteBuffer.allocate(4).putInt(accessRecord.length).array();
      leaves.put((long) leaves.size(), Sha256.of(new byte[]{0}, Sha256.of(COMMITTED, salt, length, accessRecord)));
      Fields fields = Fields.read(accessRecord);
      records.add(new Numbered(sequence, leaves.size() - 1,
          new AuditRecord(of.time(), of.tenant(), of.kind(), 0, fields.text(1), fields.text(3),
              fields.text(4), fields.text(8), fields.text(5),
              fields.text(2)),
          "", fields.text(13)));
    }
    if (leaves.size() != last - first + 1
        || !Arrays.equals(root, Subtrees.root(leaves, 0, leaves.size(), new ArrayDeque<>()))) {
      throw new UnprovenException(
          "the access records do not match entry " + sequence + ": one is missing or was modified");
    }
  }
}
