package io.spike.raft.model;

/**
 * The refusals of an addition that end once the new node runs. A leader sends a refusal only as text, which nodes up to
 * 0.3.0 print unchanged, so these texts are part of the peer protocol.
 */
public final class JoinRefusal {

  private static final String MARKER = " requested to join";

  private JoinRefusal() {}

  public static String notRequested(String node) {
    return "node '" + node + "' has not" + MARKER + "; start it first";
  }

  public static String unreachable(Member node) {
    return "node " + node.id() + MARKER + " but is unreachable at its advertised address " + node.raftAddress();
  }

  public static boolean matches(String refusal) {
    return refusal.contains(MARKER);
  }
}
