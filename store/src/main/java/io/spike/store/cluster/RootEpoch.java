package io.spike.store.cluster;

import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import java.util.List;

/**
 * The public data that identifies one root key and its shards. Immutable; arrays are not copied and must not be
 * modified.
 *
 * @param number the root epoch, from 1
 * @param shares number of its Shamir shards, n
 * @param threshold number of shards needed to reconstruct it
 * @param keyCheck a MAC by which the root key is recognized
 * @param shardCommitments hashes of shards 1..n
 * @param startSequence sequence of the entry that introduced it
 */
public record RootEpoch(int number, int shares, int threshold, byte[] keyCheck, List<byte[]> shardCommitments,
    long startSequence) {

  public boolean isKey(SecretBytes candidate, byte[] clusterId) {
    return RootKey.matches(candidate, clusterId, number, keyCheck);
  }
}
