package io.spike.store.proposal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The replicated state machine's answer to a proposal: accepted into the log, or rejected. Never holds a secret. */
public sealed interface Outcome {

  /**
   * Log time of the decision, in nanoseconds since 1970: that of the last accepted entry, or the time that the rejected
   * proposal's first entry would have had. A retry must base its expiry on it.
   */
  long logTime();

  /**
   * The proposal's entries are in the log.
   *
   * @param clusterEpoch cluster epoch of the first entry
   * @param sequence sequence of the first entry; the others are consecutive
   * @param versions the version each command wrote, 0 for none
   * @param duplicate whether an earlier proposal with this request ID wrote them
   */
  record Accepted(long clusterEpoch, long sequence, long logTime, List<Long> versions, boolean duplicate)
      implements
        Outcome {}

  /** An expected rejection; {@code sequence} is the last entry that the decision saw. */
  record Refused(Refusal refusal, long sequence, long logTime) implements Outcome {}

  /** The wire format between nodes. */
  default byte[] encode() {
    return switch (this) {
      case Accepted a -> {
        ByteBuffer out = ByteBuffer.allocate(1 + 1 + 8 * 3 + 2 + 8 * a.versions.size());
        out.put((byte) 1).put((byte) (a.duplicate ? 1 : 0));
        out.putLong(a.clusterEpoch).putLong(a.sequence).putLong(a.logTime).putShort((short) a.versions.size());
        a.versions.forEach(out::putLong);
        yield out.array();
      }
      case Refused r -> {
        List<Long> details = r.refusal.details();
        ByteBuffer out = ByteBuffer.allocate(1 + 1 + 8 * (2 + details.size()));
        out.put((byte) 2).put((byte) r.refusal.code()).putLong(r.sequence).putLong(r.logTime);
        details.forEach(out::putLong);
        yield out.array();
      }
    };
  }

  static Outcome decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int kind = in.get();
    int detail = in.get();
    if (kind == 1) {
      long clusterEpoch = in.getLong();
      long sequence = in.getLong();
      long logTime = in.getLong();
      List<Long> versions = new ArrayList<>();
      for (int n = Short.toUnsignedInt(in.getShort()); n > 0; n--) {
        versions.add(in.getLong());
      }
      return new Accepted(clusterEpoch, sequence, logTime, List.copyOf(versions), detail == 1);
    }
    long sequence = in.getLong();
    long logTime = in.getLong();
    List<Long> details = new ArrayList<>();
    while (in.hasRemaining()) {
      details.add(in.getLong());
    }
    return new Refused(Refusal.of(detail, details), sequence, logTime);
  }
}
