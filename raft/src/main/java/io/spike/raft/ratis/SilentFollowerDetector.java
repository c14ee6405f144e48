package io.spike.raft.ratis;

import io.spike.raft.peer.PeerName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;

/**
 * Finds the followers that a leader should reconnect to. Ratis 3.3.0 has no keepalive and only logs an append that times out. If a
 * host disappears without closing its connections and returns at another IP address, it gets no entries until TCP gives up, after
 * about 15 minutes. Thread-safe.
 */
public final class SilentFollowerDetector {

  /** Counted in checks, a second apart, rather than in time: after a pause of the leader every follower looks silent once. */
  static final int CHECKS_BEFORE_RECONNECT = 5;
  /** Longer than a heartbeat interval. */
  static final Duration MAX_SILENCE = Duration.ofSeconds(2);

  private Map<PeerName, Integer> silentChecks = Map.of();

  /** Performs one check. A follower that stays silent is returned every {@link #CHECKS_BEFORE_RECONNECT} checks. */
  public synchronized List<PeerName> check(RoleInfoProto role) {
    Map<PeerName, Integer> stillSilent = new HashMap<>();
    List<PeerName> reconnect = new ArrayList<>();
    for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
      if (follower.getLastRpcElapsedTimeMs() > MAX_SILENCE.toMillis()) {
        PeerName name = PeerName.parse(follower.getId().getId().toStringUtf8());
        int checks = silentChecks.getOrDefault(name, 0) + 1;
        if (checks < CHECKS_BEFORE_RECONNECT) {
          stillSilent.put(name, checks);
        } else {
          reconnect.add(name);
        }
      }
    }
    silentChecks = stillSilent;
    return reconnect;
  }
}
