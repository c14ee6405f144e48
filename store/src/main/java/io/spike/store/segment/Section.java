package io.spike.store.segment;

import com.google.protobuf.ByteString;
import io.spike.store.entry.Fields;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.ProtoFields;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The unencrypted description of one tenant's access records in an {@link AccessBatch}.
 *
 * @param start identifies the node's process start
 * @param first number of the first record
 * @param missing how many records directly before it never reached the log
 * @param root as {@link AccessFrame#root}, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Section(int tenant, long start, long first, long last, long missing, byte[] root) {

  public static final int MAX_PER_BATCH = 1024;
  /** A record's ordinal in its entry is the index of its section times this, plus its index in the section. */
  public static final int ORDINALS = 1 << 15;
  private static final int BYTES = 4 + 4 * 8 + 32;

  /** Throws {@link IllegalArgumentException} for malformed bytes. */
  public static Section decode(ByteString bytes) {
    ByteBuffer in = ByteBuffer.wrap(ProtoFields.requireLength(bytes, BYTES));
    return new Section(in.getInt(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), Fields.readBytes(in, 32));
  }

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES).putInt(tenant).putLong(start).putLong(first).putLong(last).putLong(missing)
        .put(root).array();
  }

  public byte[] leaf() {
    return TreeHash.leaf(encode());
  }

  /** The tree over all sections of an entry, in their stored order. */
  public static MerkleTree tree(List<Section> sections) {
    return MerkleTree.of(sections.stream().map(Section::leaf).toList());
  }
}
