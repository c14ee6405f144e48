package io.spike.store.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proto.Accesses;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A batch of access records (audit records of served requests), stored in one log entry. The entry publishes the Merkle
 * root of their salted hashes, so one record can be disclosed and proven without the others.
 *
 * @param firstNumber number of the first record; the others are consecutive
 * @param seed 32 random bytes from which the salts are derived, not copied
 * @param records at least one, from {@link AccessRecord#encode}, not copied; a record is empty if it was merged into an
 *     earlier one
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AccessFrame(long firstNumber, byte[] seed, List<byte[]> records) {

  private static final int SEED_BYTES = 32;
  private static final byte[] SALT_LABEL = "spike/v1/record".getBytes(US_ASCII);
  /** The same prefix as for any value: docs/reference/verify.md, "Parts". */
  private static final byte[] COMMITMENT_PREFIX = {2, 2};

  /** With fresh salts. */
  public static AccessFrame of(long firstNumber, List<byte[]> records) {
    return new AccessFrame(firstNumber, Crypto.random(SEED_BYTES), records);
  }

  public long lastNumber() {
    return firstNumber + records.size() - 1;
  }

  /** Whether the record at this 0-based index is empty because an equivalent earlier record in this entry counts it. */
  public boolean isMerged(int index) {
    return records.get(index).length == 0;
  }

  /** The 32-byte salt of this record; reveals nothing about the other salts. */
  public byte[] salt(long number) {
    return Crypto.sha256(SALT_LABEL, seed, ByteBuffer.allocate(8).putLong(number).array());
  }

  /** SHA-256(0x02 ‖ 0x02 ‖ salt ‖ u32 length ‖ record): a leaf of the tree is the hash of this. */
  public byte[] commitment(long number) {
    byte[] record = records.get(Math.toIntExact(number - firstNumber));
    return Crypto.sha256(COMMITMENT_PREFIX, salt(number), ByteBuffer.allocate(4).putInt(record.length).array(), record);
  }

  /** The tree over the commitments, for its root and for proofs. */
  public MerkleTree tree() {
    return MerkleTree.of(
        IntStream.range(0, records.size()).mapToObj(i -> TreeHash.leaf(commitment(firstNumber + i))).toList());
  }

  /** The root of that tree, 32 bytes. */
  public byte[] root() {
    return tree().root(records.size());
  }

  /** The protobuf plaintext. */
  public byte[] encode() {
    return Accesses.newBuilder().setSeed(UnsafeByteOperations.unsafeWrap(seed))
        .addAllRecords(records.stream().map(UnsafeByteOperations::unsafeWrap).toList()).build().toByteArray();
  }

  public static AccessFrame decode(long firstNumber, byte[] content) throws DecryptionException {
    try {
      Accesses in = Accesses.parseFrom(content);
      return new AccessFrame(firstNumber, in.getSeed().toByteArray(),
          in.getRecordsList().stream().map(ByteString::toByteArray).toList());
    } catch (InvalidProtocolBufferException _) {
      throw new DecryptionException("malformed access records");
    }
  }

  /** Shows the count, never the contents. */
  @Override
  public String toString() {
    return "AccessFrame[" + firstNumber + " to " + lastNumber() + "]";
  }
}
