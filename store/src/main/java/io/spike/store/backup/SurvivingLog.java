package io.spike.store.backup;

/**
 * Describes the Raft log of a node that survived quorum loss. Among several survivors, the one with the highest term,
 * then the highest index, has every committed entry that any of them has.
 *
 * @param unappliedEntries entries that the node's store lacked
 * @param term term of the last entry
 * @param index index of the last entry
 */
public record SurvivingLog(long unappliedEntries, long term, long index) {}
