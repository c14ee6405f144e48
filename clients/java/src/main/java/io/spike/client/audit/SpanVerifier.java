package io.spike.client.audit;

import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Verifies a span, a proof of a range of log entries: it contains every entry from its first to its last, and all their
 * access records. Specified in docs/reference/verify.md, section "Spans". Stateless and thread-safe.
 */
public final class SpanVerifier {

  private SpanVerifier() {}

  /**
   * The verified content of a span.
   *
   * @param log the log's name
   * @param head the signed tree head, which may also have other signatures
   * @param size the number of entries that the head covers
   * @param first the sequence number of the first entry
   * @param last the sequence number of the last entry
   * @param records each entry followed by its access records in order, including any gap before them
   * @param closed the number of entries whose content the log has removed
   * @param tenant the number of the only tenant whose access records it covers; 0 if it covers all
   */
  public record Proven(String log, String head, long size, long first, long last, List<Numbered> records,
      long closed, long tenant) {

    /** Creates a result that covers all tenants. */
    public Proven(String log, String head, long size, long first, long last, List<Numbered> records, long closed) {
      this(log, head, size, first, last, records, closed, 0);
    }
  }

  /**
   * A record and its place in the log. For an access record, the reason is the error, if any.
   *
   * @param sequence the sequence number of its entry
   * @param ordinal its index among the entry's access records, from 0, plus 32768 for each earlier section of a batch;
   *     for the entry itself, -1 if it has access records and 0 otherwise
   * @param policyText the readable text of the policy that the entry wrote; empty for other entries and in spans
   * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
   */
  public record Numbered(long sequence, long ordinal, AuditRecord record, String policyText, String login) {

    /** Without a login. */
    public Numbered(long sequence, long ordinal, AuditRecord record, String policyText) {
      this(sequence, ordinal, record, policyText, "");
    }
  }

  /**
   * Verifies a span and returns what it proves.
   *
   * @param span the JSON returned by the server
   * @throws UnprovenException if verification fails
   */
  public static Proven verify(byte[] span, VerifierKey key) throws UnprovenException {
    AuditSpan decoded;
    try {
      decoded = Codecs.of(AuditSpan.class).decode(span);
    } catch (BadMessageException e) {
      throw new UnprovenException("cannot parse the span: " + e.getMessage());
    }
    return verify(decoded, key);
  }

  static Proven verify(AuditSpan decoded, VerifierKey key) throws UnprovenException {
    String format = AuditSpan.formatFor(decoded.entries(), decoded.support());
    if (!decoded.format().equals(format) || !decoded.logKey().equals(key.id())) {
      throw new UnprovenException("the span does not belong to log " + key.name());
    }
    if (decoded.tenant() != 0 && !AuditSpan.hasBatches(decoded.entries())) {
      throw new UnprovenException("the span names a tenant but has no batches");
    }
    TreeHead head = TreeHead.of(decoded.checkpoint(), key);
    long first = decoded.first();
    long last = first + decoded.entries().size() - 1;
    if (first < 1 || last < first || last > head.size()) {
      throw new UnprovenException("the checkpoint does not cover the span");
    }
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    for (AuditSpan.Entry entry : decoded.entries()) {
      leaves.put(first - 1 + leaves.size(), Sha256.of(new byte[]{0}, entry.entry()));
    }
    // beside() holds the hashes of the subtrees that contain none of these entries.
    Deque<byte[]> siblings = new ArrayDeque<>(decoded.beside());
    byte[] root = PartialMerkleTree.root(leaves, 0, head.size(), siblings);
    if (!siblings.isEmpty() || !Arrays.equals(root, head.root())) {
      throw new UnprovenException("the entries in this span do not match the log: one is missing or was modified");
    }
    EntryContentVerifier contentVerifier = new EntryContentVerifier(false,
        decoded.tenant() == 0 ? OptionalLong.empty() : OptionalLong.of(decoded.tenant()));
    // Supporting entries are outside the range: they prove a removal of records, or the name of a tenant.
    for (AuditSpan.Support support : decoded.support()) {
      StoredEntry stored = StoredEntry.read(support.entry());
      if (!head.includes(support.entry(), stored.sequence() - 1, support.inclusion())) {
        throw new UnprovenException("the proof includes an entry from outside its range that is not in the log");
      }
      BundleVerifier.verifiedDescriptor(support.parts(), stored);
      contentVerifier.addSupportingEntry(stored);
    }
    for (int i = 0; i < decoded.entries().size(); i++) {
      AuditSpan.Entry entry = decoded.entries().get(i);
      StoredEntry stored = StoredEntry.read(entry.entry());
      if (stored.sequence() != first + i) {
        throw new UnprovenException("an entry's sequence number does not match its place in the span");
      }
      contentVerifier.add(entry, stored);
    }
    return new Proven(key.name(), decoded.checkpoint(), head.size(), first, last, contentVerifier.drainRecords(),
        contentVerifier.verifiedRemovedCount(), decoded.tenant());
  }
}
