package io.spike.store.backup;

import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.LogKey;
import io.spike.store.cluster.Cluster;
import io.spike.store.log.LogPosition;
import io.spike.store.log.Origin;
import java.util.List;

/**
 * A summary of a backup file, returned when one is written or read. Arrays are not copied.
 *
 * @param cluster the cluster state at the time: its identity and which shards unseal it
 * @param position position of the last entry
 * @param time time of that entry, nanoseconds since 1970
 * @param signed whether the log key signed the whole backup
 * @param signedUpTo the last entry covered by a checkpoint in the log, 0 for none
 * @param hash the SHA-256 that forms the file's last 32 bytes
 * @param archivedSegments names of the archive objects with older audit records; a restore does not need them
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Backup(Cluster cluster, LogPosition position, long time, boolean signed, long signedUpTo, byte[] hash,
    List<String> archivedSegments, Origin origin) {

  /** The public key that signed it, as {@code spike audit key} prints it. */
  public String key() {
    return LogKey.verifierKey(Checkpoint.origin(cluster), cluster.logPublicKey());
  }
}
