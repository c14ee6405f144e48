package io.spike.raft.ratis;

import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;

/**
 * Detects a follower that would never start an election again. Ratis 3.3.0 starts none while it counts an append as in
 * progress, and keeps counting one that threw before it reached the log. With a leader this goes unnoticed; without
 * one, the group waits forever if other followers are stuck too. Not thread-safe.
 */
public final class StuckFollowerDetector {

  /** Checks, a second apart, that must agree: a process that was paused and resumed checks only once. */
  public static final int REQUIRED_CHECKS = 30;
  /** Longer than any election timeout. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

  private int stuckChecks;

  /** Forgets the earlier checks. */
  public void reset() {
    stuckChecks = 0;
  }

  /** Performs one check; true if this follower hears from no leader and is waiting for an append that never ends. */
  public boolean check(RoleInfoProto role) {
    FollowerInfoProto follower = role.getFollowerInfo();
    boolean looksStuck = role.hasFollowerInfo() && follower.getOutstandingOp() > 0
        && follower.getLeaderInfo().getLastRpcElapsedTimeMs() > MAX_SILENCE.toMillis();
    stuckChecks = looksStuck ? stuckChecks + 1 : 0;
    return stuckChecks >= REQUIRED_CHECKS;
  }
}
