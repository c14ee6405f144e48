package io.spike.raft.model;

import java.util.Map;

/**
 * Raft metrics of one node since it started.
 *
 * @param elections elections that the node started
 * @param syncs fsyncs of the Raft log
 * @param medianSync median duration of recent fsyncs, in seconds
 * @param slowSync 99th percentile of recent fsyncs, in seconds
 * @param followers each follower's match index, by name; empty unless the node is the leader
 */
public record RaftMeters(long elections, long syncs, double medianSync, double slowSync, Map<String, Long> followers) {}
