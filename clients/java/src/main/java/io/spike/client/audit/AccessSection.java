package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.AuditSpan;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One tenant's access records in a log entry: all those of an AccessRecorded, or one section of an AccessBatch. A node
 * numbers a tenant's records from 1 in each run of its process. See docs/reference/verify.md, section "Access records".
 *
 * @param index its index among the entry's sections
 * @param runId identifies the run of the node's process
 * @param missing the number of records missing directly before {@code first}; an AccessRecorded does not state it
 * @param records as the proof discloses them; empty if it does not
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record AccessSection(int index, long tenant, String node, long runId, long first, long last, OptionalLong missing,
    byte[] root, byte[] seed, List<byte[]> records) {

  static final int ACCESS_RECORDED = 66;
  static final int ACCESS_BATCH = 67;
  static final int HASH_BYTES = 32;

  private static final int ORDINALS_PER_SECTION = 32_768;
  private static final byte[] SALT_LABEL = "spike/v1/record".getBytes(US_ASCII);
  private static final byte[] COMMITMENT_PREFIX = {2, 2};

  /** The disclosed sections of an entry, none for other kinds. A batch must have passed {@link BatchVerifier}. */
  static List<AccessSection> of(AuditSpan.Entry entry, StoredEntry stored) {
    ByteBuffer facts = stored.eventData();
    if (stored.kind() == ACCESS_RECORDED) {
      return List.of(new AccessSection(0, stored.tenant(), stored.nodeNameAt(3 * Long.BYTES + HASH_BYTES),
          facts.getLong(), facts.getLong(), facts.getLong(), OptionalLong.empty(), readHash(facts), entry.seed(),
          entry.answers()));
    }
    AuditSpan.Batch batch = entry.batch();
    return batch == null
        ? List.of()
        : batch.sections().stream().map(section -> of(section, stored.nodeNameAt(HASH_BYTES))).toList();
  }

  private static AccessSection of(AuditSpan.BatchSection section, String node) {
    ByteBuffer in = ByteBuffer.wrap(section.section());
    return new AccessSection((int) section.index(), Integer.toUnsignedLong(in.getInt()), node, in.getLong(),
        in.getLong(),
        in.getLong(), OptionalLong.of(in.getLong()), readHash(in), section.seed(), section.records());
  }

  static byte[] readHash(ByteBuffer in) {
    byte[] hash = new byte[HASH_BYTES];
    in.get(hash);
    return hash;
  }

  /** The ordinal by which query results name the record at this index. */
  int ordinal(int recordIndex) {
    return index * ORDINALS_PER_SECTION + recordIndex;
  }

  /** Whether the disclosed records, at least one, are exactly those that the log committed to. */
  boolean hasCommittedRecords() throws UnprovenException {
    SortedMap<Long, byte[]> leaves = new TreeMap<>();
    for (byte[] record : records) {
      byte[] salt = Sha256.of(SALT_LABEL, seed, ByteBuffer.allocate(8).putLong(first + leaves.size()).array());
      byte[] length = ByteBuffer.allocate(4).putInt(record.length).array();
      leaves.put((long) leaves.size(), Sha256.of(new byte[]{0}, Sha256.of(COMMITMENT_PREFIX, salt, length, record)));
    }
    return leaves.size() == last - first + 1
        && Arrays.equals(root, PartialMerkleTree.root(leaves, 0, leaves.size(), new ArrayDeque<>()));
  }
}
