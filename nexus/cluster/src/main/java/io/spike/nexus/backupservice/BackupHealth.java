package io.spike.nexus.backupservice;

import java.time.Instant;
import java.util.Optional;

/**
 * What alerts need to know about scheduled backups.
 *
 * @param lastVerified the time of the newest verified backup that valid recovery shards can decrypt
 * @param missingBackups verified backups that disappeared before retention would have deleted them
 * @param concurrentHistories other copies of the cluster that have written to the target since this one began
 * @param hasSuccessor whether one of those is a later restore
 * @param warnings failures to test the previous chain or to remove old objects, if this node took the newest backup
 */
public record BackupHealth(Optional<Instant> lastVerified, int missingBackups, long concurrentHistories,
    boolean hasSuccessor, int warnings) {}
