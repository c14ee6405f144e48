package io.spike.client.audit;

import io.spike.api.AuditSpan;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the sections that a proof discloses for an AccessBatch; see docs/reference/verify.md, section "Batches in proofs". */
final class BatchVerifier {

  private static final int MAX_SECTIONS = 1024;
  private static final int SECTION_BYTES = Integer.BYTES + 4 * Long.BYTES + AccessSection.HASH_BYTES;

  private BatchVerifier() {}

  /** @param onlyTenant the tenant that the proof is limited to; empty if it must disclose every section */
  static void verify(AuditSpan.Entry entry, StoredEntry stored, OptionalLong onlyTenant) throws UnprovenException {
    AuditSpan.Batch batch = entry.batch();
    if (stored.kind() != AccessSection.ACCESS_BATCH) {
      if (batch != null) {
        throw new UnprovenException("the proof attaches sections to an entry whose type cannot contain them");
      }
      return;
    }
    if (batch == null || !hasCommittedSections(batch, stored)) {
      throw new UnprovenException(
          "the sections do not match entry " + stored.sequence() + ": one is missing or was modified");
    }
    // The log accepts one section per tenant, so a tenant that sees its section knows that the hashes hide no other.
    boolean isComplete = onlyTenant.isPresent()
        ? AccessSection.of(entry, stored).stream().map(AccessSection::tenant).toList()
            .equals(List.of(onlyTenant.getAsLong()))
        : batch.sections().size() == batch.size();
    if (!isComplete) {
      throw new UnprovenException("the proof must disclose "
          + (onlyTenant.isPresent() ? "exactly its tenant's section" : "every section") + " of entry "
          + stored.sequence());
    }
  }

  private static boolean hasCommittedSections(AuditSpan.Batch batch, StoredEntry stored) throws UnprovenException {
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    long previous = -1;
    for (AuditSpan.BatchSection section : batch.sections()) {
      if (section.index() <= previous || section.index() >= batch.size() || section.section().length != SECTION_BYTES) {
        return false;
      }
      previous = section.index();
      leaves.put(previous, Sha256.of(new byte[]{0}, section.section()));
    }
    Deque<byte[]> siblings = new ArrayDeque<>(batch.beside());
    return !leaves.isEmpty() && batch.size() <= MAX_SECTIONS
        && Arrays.equals(AccessSection.readHash(stored.eventData()),
            PartialMerkleTree.root(leaves, 0, batch.size(), siblings))
        && siblings.isEmpty();
  }
}
