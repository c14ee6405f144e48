package io.spike.raft.ratis;

import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The Raft group as its leader sees it, for membership changes. */
public interface LeaderView {

  boolean isReadyLeader();

  long term();

  long commitIndex();

  /** The index of the last entry in this node's log, committed or not. */
  long lastIndex();

  /** Nanoseconds since the peer last responded to this leader; empty if unknown. */
  OptionalLong nanosSinceLastResponse(PeerName peer);

  Voters voters();

  CompletableFuture<?> changeVoters(@Nullable PeerName leaving, @Nullable PeerName joining, String address)
      throws IOException;
}
