package io.spike.raft.model;

import java.util.Map;

/**
 * Raft metrics of one node since it started.
 *
 * @param elections elections that the node started
 * @param syncs fsyncs of the Raft log
 * @param medianSyncSeconds median duration of recent fsyncs, in seconds
 * @param p99SyncSeconds 99th percentile of recent fsyncs, in seconds
 * @param followerMatchIndexes each follower's match index, by name; empty unless the node is the leader
 */
public record RaftMeters(long elections, long syncs, double medianSyncSeconds, double p99SyncSeconds,
    Map<String, Long> followerMatchIndexes) {}
