package io.spike.raft.model;

import org.jspecify.annotations.Nullable;

/**
 * One node's view of itself and its group at one moment; may be outdated when read.
 *
 * @param self the node's name
 * @param leader the leader's name, possibly its own; null if it knows none
 * @param readyLeader whether it is the leader and has applied everything that its predecessors committed
 * @param term its Raft term
 * @param appliedIndex the Raft index that the replica has applied, -1 if empty
 * @param commitIndex the Raft index that it knows to be committed
 * @param installingSnapshot whether a snapshot is being fetched from another node; reads fail meanwhile
 * @param snapshotsInstalled how many snapshots of other nodes it has installed since it started
 */
public record RaftStatus(String self, Role role, @Nullable String leader, boolean readyLeader, long term,
    long appliedIndex,
    long commitIndex, boolean installingSnapshot, long snapshotsInstalled) {}
