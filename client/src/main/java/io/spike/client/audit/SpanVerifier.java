package io.spike.client.audit;

import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.wire.AuditCodecs;
import io.spike.api.wire.BadMessageException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Verifies a span of the log by docs/verify.md, section "Spans": that it holds every entry from its first to its last, and every
 * answer that these tell of. Stateless and thread-safe.
 */
public final class SpanVerifier {

  private SpanVerifier() {}

  /**
   * What is proven.
   *
   * @param log the log's name
   * @param head the signed head; others than the log may have signed it too
   * @param size entries that it covers
   * @param first sequence of the first entry
   * @param last sequence of the last one
   * @param records each entry, then the answers that it tells of, in order, and those that are missing before them
   * @param closed entries of which the span does not have what they tell: the log removed it
   */
  public record Proven(String log, String head, long size, long first, long last, List<Numbered> records,
      long closed) {}

  /**
   * A record; the reason of an answer is what went wrong.
   *
   * @param sequence of its entry
   * @param ordinal its place among the answers that this tells of, from 0; 0 for an entry that tells of none, -1 for one that does
   * @param policyText what a policy says that the entry brought, in words; empty for others, and in a span
   */
  public record Numbered(long sequence, long ordinal, AuditRecord record, String policyText) {}

  /**
   * What the span proves.
   *
   * @param span as the server answered it, in JSON
   * @throws UnprovenException when it proves nothing, with one sentence that says why
   */
  public static Proven verify(byte[] span, VerifierKey key) throws UnprovenException {
    AuditSpan read;
    try {
      read = AuditCodecs.SPAN.decode(span);
    } catch (BadMessageException e) {
      throw new UnprovenException("the span cannot be read: " + e.getMessage());
    }
    return verify(read, key);
  }

  static Proven verify(AuditSpan read, VerifierKey key) throws UnprovenException {
    String format = read.support().isEmpty() ? AuditSpan.FORMAT : AuditSpan.FORMAT_WITH_SUPPORT;
    if (!read.format().equals(format) || !read.logKey().equals(key.id())) {
      throw new UnprovenException("the span is not one of the log " + key.name());
    }
    TreeHead head = TreeHead.of(read.checkpoint(), key);
    long first = read.first();
    long last = first + read.entries().size() - 1;
    if (first < 1 || last < first || last > head.size()) {
      throw new UnprovenException("the signed head does not cover the span");
    }
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    for (AuditSpan.Entry entry : read.entries()) {
      leaves.put(first - 1 + leaves.size(), Sha256.of(new byte[]{0}, entry.entry()));
    }
    Deque<byte[]> beside = new ArrayDeque<>(read.beside());
    byte[] root = Subtrees.root(leaves, 0, head.size(), beside);
    if (!beside.isEmpty() || !Arrays.equals(root, head.root())) {
      throw new UnprovenException("the log has other entries in this span: one is missing, or was changed");
    }
    EntryClaims told = new EntryClaims(false);
    for (AuditSpan.Support support : read.support()) {
      StoredEntry stored = StoredEntry.read(support.entry());
      if (!head.includes(support.entry(), stored.sequence() - 1, support.inclusion())) {
        throw new UnprovenException("a supporting entry is not in the log");
      }
      BundleVerifier.descriptor(support.parts(), stored);
      told.support(stored);
    }
    for (int i = 0; i < read.entries().size(); i++) {
      AuditSpan.Entry entry = read.entries().get(i);
      StoredEntry stored = StoredEntry.read(entry.entry());
      if (stored.sequence() != first + i) {
        throw new UnprovenException("an entry is not of the sequence that its place in the span means");
      }
      told.add(entry, stored);
    }
    return new Proven(key.name(), read.checkpoint(), head.size(), first, last, told.take(), told.closed());
  }
}
