package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.client.audit.SpanVerifier.Numbered;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Verifies a tenant's history, a proof specified in docs/reference/verify.md, section "Histories": it contains every log entry of
 * the tenant since the start of the log, and all their access records. Holds one page in memory at a time. Stateless
 * and thread-safe.
 */
public final class HistoryVerifier {

  private static final byte[] SIGNATURE_LABEL = "spike/v1/history".getBytes(US_ASCII);
  /** Pages are at most one megabyte. */
  private static final int MAX_PAGE_LENGTH = 4 << 20;
  /** Tenant numbers are unsigned 32-bit integers. */
  private static final long MAX_TENANT_NUMBER = 0xFFFF_FFFFL;

  private HistoryVerifier() {}

  /**
   * The result of verifying a history.
   *
   * @param log the log's name
   * @param head the signed tree head, which may also have other signatures
   * @param size the number of entries that the head covers
   * @param tenant the tenant's number in the log
   * @param entries the number of the tenant's entries
   * @param closed the number of entries whose content the log has removed
   * @param removed the number of entries that compaction has removed, any of which may have been the tenant's
   */
  public record Proven(String log, String head, long size, long tenant, long entries, long closed, long removed) {

    /** Creates a result without removed entries. */
    public Proven(String log, String head, long size, long tenant, long entries, long closed) {
      this(log, head, size, tenant, entries, closed, 0);
    }
  }

  /**
   * Verifies a history and returns what it proves.
   *
   * @param history one page per line; not closed by this method
   * @param each called with the records in order; they are known to be complete only when this method returns
   * @throws UnprovenException if verification fails
   */
  public static Proven verify(InputStream history, VerifierKey key, Consumer<Numbered> each)
      throws IOException, UnprovenException {
    AuditHistory firstPage = readPage(history).orElseThrow(() -> new UnprovenException("the history is empty"));
    if (!hasExpectedFormat(firstPage) || !firstPage.logKey().equals(key.id())) {
      throw new UnprovenException("the history does not belong to log " + key.name());
    }
    if (firstPage.tenant() < 0 || firstPage.tenant() > MAX_TENANT_NUMBER) {
      throw new UnprovenException("the history has an invalid tenant number: " + firstPage.tenant());
    }
    TreeHead head = TreeHead.of(firstPage.checkpoint(), key);
    EntryContentVerifier contentVerifier = new EntryContentVerifier(true, OptionalLong.of(firstPage.tenant()));
    long nextSequence = 1;
    long entries = 0;
    long removed = 0;
    for (Optional<AuditHistory> read = Optional.of(firstPage); read.isPresent(); read = readPage(history)) {
      AuditHistory page = read.get();
      if (!hasExpectedFormat(page) || !page.logKey().equals(firstPage.logKey())
          || !page.checkpoint().equals(firstPage.checkpoint()) || page.tenant() != firstPage.tenant()
          || page.first() != nextSequence || page.last() < nextSequence || page.last() > head.size()) {
        throw new UnprovenException("a page of the history is missing or belongs to another history");
      }
      verify(page, head, key, contentVerifier);
      contentVerifier.drainRecords().forEach(each);
      entries += page.entries().size();
      removed += page.removed();
      nextSequence = page.last() + 1;
    }
    if (nextSequence <= head.size()) {
      throw new UnprovenException("the history is truncated: it ends before its checkpoint");
    }
    return new Proven(key.name(), firstPage.checkpoint(), head.size(), firstPage.tenant(), entries,
        contentVerifier.verifiedRemovedCount(), removed);
  }

  private static boolean hasExpectedFormat(AuditHistory page) {
    return page.format().equals(AuditHistory.formatFor(page.entries(), page.removed()));
  }

  private static void verify(AuditHistory page, TreeHead head, VerifierKey key, EntryContentVerifier contentVerifier)
      throws UnprovenException {
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    ByteBuffer signedBytes = ByteBuffer
        .allocate(SIGNATURE_LABEL.length + head.root().length + 4
            + 8 * ((page.removed() == 0 ? 2 : 4) + page.entries().size()))
        .put(SIGNATURE_LABEL).put(head.root()).putInt((int) page.tenant()).putLong(page.first()).putLong(page.last());
    List<StoredEntry> all = new ArrayList<>();
    long previousSequence = page.first() - 1;
    for (AuditSpan.Entry entry : page.entries()) {
      StoredEntry stored = StoredEntry.read(entry.entry());
      if (stored.sequence() <= previousSequence || stored.sequence() > page.last()) {
        throw new UnprovenException("an entry in the history is out of order");
      }
      previousSequence = stored.sequence();
      leaves.put(previousSequence - 1, Sha256.of(new byte[]{0}, entry.entry()));
      signedBytes.putLong(previousSequence);
      all.add(stored);
    }
    if (page.removed() != 0) {
      signedBytes.putLong(0).putLong(page.removed());
    }
    // beside() holds the hashes of the subtrees that contain none of these entries.
    Deque<byte[]> siblings = new ArrayDeque<>(page.beside());
    if (!key.isValidSignature(signedBytes.array(), page.signature())) {
      throw new UnprovenException(
          "the entries do not match the tenant's signed history: one is missing or belongs to another tenant");
    }
    if (!Arrays.equals(PartialMerkleTree.root(leaves, 0, head.size(), siblings), head.root()) || !siblings.isEmpty()) {
      throw new UnprovenException("the entries do not match the log's checkpoint: one was modified");
    }
    for (int i = 0; i < all.size(); i++) {
      contentVerifier.add(page.entries().get(i), all.get(i));
    }
  }

  /** The next page; empty after the last. */
  private static Optional<AuditHistory> readPage(InputStream in) throws IOException, UnprovenException {
    int firstByte = in.read();
    if (firstByte < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(Codecs.of(AuditHistory.class).decode(readLine(firstByte, in)));
    } catch (BadMessageException e) {
      throw new UnprovenException("cannot parse the history: " + e.getMessage());
    }
  }

  private static byte[] readLine(int firstByte, InputStream in) throws IOException, UnprovenException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = firstByte; c >= 0 && c != '\n'; c = in.read()) {
      line.write(c);
      if (line.size() > MAX_PAGE_LENGTH) {
        throw new UnprovenException("a page of the history is longer than " + MAX_PAGE_LENGTH + " bytes");
      }
    }
    return line.toByteArray();
  }
}
