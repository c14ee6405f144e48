package io.spike.store.cluster;

import java.util.List;

/**
 * The public data that identifies one root key and its shards. Immutable; arrays are not copied and must not be
 * modified.
 *
 * @param number the root epoch, from 1
 * @param shares n of its share set
 * @param threshold k of its share set
 * @param keyCheck the root key's key-check value
 * @param shardCommitments commitments of shards 1..n
 * @param startSequence sequence of the entry that introduced it
 */
public record RootEpoch(int number, int shares, int threshold, byte[] keyCheck, List<byte[]> shardCommitments,
    long startSequence) {}
