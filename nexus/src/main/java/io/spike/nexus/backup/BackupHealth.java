package io.spike.nexus.backup;

import java.time.Instant;
import java.util.Optional;

/**
 * What alerts need to know about scheduled backups.
 *
 * @param lastVerified the time of the newest verified backup that valid recovery shards can decrypt
 * @param missingBackups verified backups that disappeared before retention would have deleted them
 * @param concurrentHistories other copies of the cluster that have written to the target since this one began
 */
public record BackupHealth(Optional<Instant> lastVerified, int missingBackups, long concurrentHistories) {}
