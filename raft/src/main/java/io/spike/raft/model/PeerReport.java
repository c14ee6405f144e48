package io.spike.raft.model;

/**
 * The status that a cluster member reported about itself, or a placeholder if it was unreachable.
 *
 * @param id the member's name
 * @param reachable whether it responded in time; if not, the following fields are meaningless
 * @param generation how often the node of this name was replaced, as after losing its data; part of its Raft ID
 * @param term its Raft term
 * @param appliedIndex the Raft index that its replica has applied
 * @param clockNanos its clock when it responded, nanoseconds since 1970-01-01T00:00:00Z
 * @param roundTripNanos round-trip time in nanoseconds, 0 for this node
 * @param status the application layer's node status, opaque here; do not modify
 * @param waitReason one sentence on why an unresponsive member is waiting to be replaced; otherwise empty
 */
public record PeerReport(String id, boolean reachable, int generation, Role role, long term, long appliedIndex,
    long clockNanos,
    long roundTripNanos,
    byte[] status, String waitReason) {

  public static PeerReport unreachable(String id, String waitReason) {
    return new PeerReport(id, false, -1, Role.CLOSED, -1, -1, 0, 0, new byte[0], waitReason);
  }

  /** Omits the opaque status bytes. */
  @Override
  public String toString() {
    return reachable
        ? "PeerReport[" + id + " " + role + ", term " + term + ", applied " + appliedIndex + "]"
        : "PeerReport[" + id + " unreachable]";
  }
}
