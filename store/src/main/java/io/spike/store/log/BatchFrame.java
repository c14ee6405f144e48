package io.spike.store.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.proto.Batch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Packs proposals into one Raft entry, and their outcomes into one reply. Stateless and thread-safe. */
public final class BatchFrame {

  private BatchFrame() {}

  /**
   * Encodes one Raft entry.
   *
   * @param leaderTime the leader's clock, nanoseconds since 1970-01-01T00:00:00Z
   * @param proposals encoded proposals, in the order in which they are to be decided
   */
  public static byte[] encode(long leaderTime, List<byte[]> proposals) {
    Batch.Builder batch = Batch.newBuilder().setStamp(leaderTime);
    for (byte[] proposal : proposals) {
      batch.addProposals(UnsafeByteOperations.unsafeWrap(proposal));
    }
    return batch.build().toByteArray();
  }

  /**
   * A padding entry without proposals. It takes slightly more than {@code bytes} in the Raft log and changes nothing.
   */
  public static byte[] encodePadding(long leaderTime, int bytes) {
    return Batch.newBuilder().setStamp(leaderTime).setFiller(ByteString.copyFrom(new byte[bytes])).build()
        .toByteArray();
  }

  /** Whether a Raft entry holds any proposal. Malformed bytes hold none, as at apply. */
  public static boolean hasProposals(byte[] entry) {
    try {
      return Batch.parseFrom(entry).getProposalsCount() > 0;
    } catch (InvalidProtocolBufferException _) {
      return false;
    }
  }

  /** Encodes the outcomes of one entry: each as u32 length and bytes, in order. */
  public static byte[] encodeReply(List<byte[]> outcomes) {
    int size = outcomes.stream().mapToInt(o -> 4 + o.length).sum();
    ByteBuffer out = ByteBuffer.allocate(size);
    outcomes.forEach(o -> out.putInt(o.length).put(o));
    return out.array();
  }

  public static List<byte[]> decodeOutcomes(byte[] reply) {
    List<byte[]> outcomes = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(reply);
    while (in.hasRemaining()) {
      byte[] outcome = new byte[in.getInt()];
      in.get(outcome);
      outcomes.add(outcome);
    }
    return outcomes;
  }

}
