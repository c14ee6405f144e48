package io.spike.raft.model;

import java.util.Map;

/**
 * What Raft measured on one node since it started.
 *
 * @param elections how often the node stood for election
 * @param syncs how often the Raft log was forced to disk
 * @param medianSync seconds that half of the latest took at most
 * @param slowSync seconds that 99 of 100 of the latest took at most
 * @param installs snapshots of others that it was given
 * @param followers up to which Raft index each follower is known to hold the log, by its name; empty where the node does not lead
 */
public record RaftMeters(long elections, long syncs, double medianSync, double slowSync, long installs,
    Map<String, Long> followers) {}
