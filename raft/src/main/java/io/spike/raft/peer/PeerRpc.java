package io.spike.raft.peer;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of the node-to-node RPC stream. A request is u64 id, u8 kind, content; a response is u64 id, u8
 * status, content. A node responds to an unknown kind with {@link Status#UNSUPPORTED}, so kinds can be added while
 * versions are mixed.
 */
public final class PeerRpc {

  /** Request kinds; the numbers are part of the wire format. */
  public enum Kind {
    /**
     * Requests the peer's term and status. Content: one byte to omit the application's status, which older nodes ignore.
     * Response: a {@link SelfReport}.
     */
    TERM(1),
    /** Forwards a proposal to the leader. Response: its outcome. */
    PROPOSE(2),
    /**
     * Requests the read index. Content: the requester's term (u64) and voter name (UTF-8); older nodes send none.
     * Response: u64.
     */
    READ_INDEX(3),
    /** Asks the leader to append an entry, so that the requester learns the commit index. The response is empty. */
    NUDGE(4),
    /**
     * Asks for consent to be replaced. Content: an {@link AdmissionRequest}. Response: the generation to return as
     * (i32).
     */
    GIVE_UP(5),
    /**
     * Asks that an empty node replace its predecessor. Content: an {@link AdmissionRequest}. The response is empty and
     * is sent once the change has started.
     */
    JOIN(6),
    /** Requests the voters. Response: the content of {@code raft-meta.conf}; empty before the first election. */
    VOTERS(7),
    /**
     * A long poll that returns after two seconds; request and response are empty. It fails as soon as the peer's
     * process dies, since its connections close.
     */
    HOLD(8),
    /**
     * Asks whether the peer also finds the leader dead. Content: a
     * {@link io.spike.raft.membership.DeadLeaderProtocol.Suspicion}. Response: a
     * {@code DeadLeaderProtocol.ProbeResult}.
     */
    GONE(9),
    /**
     * Requests an identity for a node with an empty directory. Content: an {@link AdmissionRequest}. Response: the
     * generation to start as (i32).
     */
    BEGIN(10),
    /**
     * Announces a node's address. Content: a {@link io.spike.raft.membership.NodeAnnouncements.Announcement}. Response: as for
     * {@link #VOTERS}.
     */
    ANNOUNCE(11),
    /** Tells a node that an operator has admitted it; request and response are empty. */
    ADMIT(12),
    /**
     * An operator's {@link io.spike.raft.model.MembershipRequest}. The response is the reason for rejecting it in
     * UTF-8, or empty on success.
     */
    MEMBERSHIP(13),
    /**
     * Compares histories (the IDs of the Raft logs); the only kind that is handled for a node of another history.
     * Content: a {@link HistoryReport}, or nothing from a node that is waiting to join. Response: a
     * {@link HistoryReport}.
     */
    HISTORY(14),
    /**
     * A stalled node asks whether the peer's storage works. Request: optionally, u8 percentage of a processor that the
     * peer must be able to get. Response: a {@code ProgressReport}.
     */
    PROGRESS(15),
    /** A stalled leader asks the peer to start an election. Content: the leader's term (u64). The response is empty. */
    TAKE_OVER(16),
    /** An application request; request and response are opaque here. */
    APPLICATION(32),
    /** An application task for one node, which may take seconds; request and result are opaque here. */
    TASK(33);

    private final int wireCode;

    Kind(int wireCode) {
      this.wireCode = wireCode;
    }

    static @Nullable Kind of(int wireCode) {
      return Arrays.stream(values()).filter(kind -> kind.wireCode == wireCode).findFirst().orElse(null);
    }
  }

  /** Response statuses; the numbers are part of the wire format. */
  public enum Status {
    /** The content is the result. */
    OK(0),
    /** Definitely not executed; the content is a u8 reason and a message. */
    REFUSED(1),
    /** The outcome is unknown; the content is as for a refusal. */
    UNKNOWN(2),
    /** The peer does not support this request kind. */
    UNSUPPORTED(3);

    private final int wireCode;

    Status(int wireCode) {
      this.wireCode = wireCode;
    }
  }

  /** The refusal message for a request that an older node does not support. */
  public static final String UNSUPPORTED_KIND_MESSAGE = "the other node does not know this kind of question";

  private static final int HEADER_BYTES = Long.BYTES + 1;

  private PeerRpc() {}

  public static byte[] encode(long id, Kind kind, byte[] content) {
    return ByteBuffer.allocate(HEADER_BYTES + content.length).putLong(id).put((byte) kind.wireCode).put(content)
        .array();
  }

  public static byte[] response(long id, Status status, byte[] content) {
    return ByteBuffer.allocate(HEADER_BYTES + content.length).putLong(id).put((byte) status.wireCode).put(content)
        .array();
  }

  public static byte[] refusal(long id, UnavailableException failure) {
    byte[] message = String.valueOf(failure.getMessage()).getBytes(StandardCharsets.UTF_8);
    byte[] content = ByteBuffer.allocate(1 + message.length).put((byte) failure.reason().ordinal()).put(message)
        .array();
    return response(id, failure.outcomeUnknown() ? Status.UNKNOWN : Status.REFUSED, content);
  }

  /** Whether the frame is long enough to be one of ours. */
  static boolean isWellFormed(byte[] frame) {
    return frame.length >= HEADER_BYTES;
  }

  public static long id(byte[] frame) {
    return ByteBuffer.wrap(frame).getLong();
  }

  /** The request's kind; null if this version does not support it. */
  public static @Nullable Kind kind(byte[] request) {
    return Kind.of(request[HEADER_BYTES - 1]);
  }

  public static byte[] content(byte[] frame) {
    return Arrays.copyOfRange(frame, HEADER_BYTES, frame.length);
  }

  /** The content of a response; throws the error that the peer reported. */
  public static byte[] result(byte[] response) throws UnavailableException {
    byte[] content = content(response);
    int status = response[HEADER_BYTES - 1];
    if (status == Status.OK.wireCode) {
      return content;
    }
    if (status == Status.UNSUPPORTED.wireCode || content.length == 0) {
      throw new UnavailableException(Reason.NOT_LEADER, UNSUPPORTED_KIND_MESSAGE);
    }
    Reason[] reasons = Reason.values();
    Reason reason = content[0] >= 0 && content[0] < reasons.length ? reasons[content[0]] : Reason.UNKNOWN_OUTCOME;
    throw new UnavailableException(reason, status == Status.UNKNOWN.wireCode,
        new String(content, 1, content.length - 1, StandardCharsets.UTF_8));
  }
}
