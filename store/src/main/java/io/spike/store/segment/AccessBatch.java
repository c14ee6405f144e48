package io.spike.store.segment;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import java.nio.ByteBuffer;

/**
 * One node's access records for several tenants.
 *
 * @param root the Merkle root over the {@link Section}s, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AccessBatch(byte[] root, String node) implements SegmentEvent {

  @Override
  public EntryKind kind() {
    return EntryKind.ACCESS_BATCH;
  }

  @Override
  public byte[] encodeData() {
    byte[] name = node.getBytes(US_ASCII);
    return Fields.putNodeName(ByteBuffer.allocate(32 + 2 + name.length).put(root), name).array();
  }

  @Override
  public void evolve(Header header, MutableState state) {
    // The entry must not name its tenants, so RecordBatch updates their heads.
  }
}
