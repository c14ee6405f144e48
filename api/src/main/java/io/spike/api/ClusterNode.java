package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * One Nexus node in a {@link ClusterAnswer}.
 *
 * @param name such as {@code nexus-1}
 * @param address its HTTPS URL
 * @param role its Raft role
 * @param term its current Raft term; 0 if unreachable
 * @param appliedIndex its last applied Raft index; 0 if unreachable
 * @param lag how many Raft entries it is behind the leader; -1 if unknown
 * @param seal its seal state
 * @param version its software version; empty if unreachable
 * @param clockOffset how many milliseconds its clock is ahead of the median of all responding nodes, negative if
 *     behind; null if unknown
 * @param reason why it is not serving, or a warning; null if healthy
 * @param backupTarget what its backup target holds; null once it is initialized, and if it has not reported that
 */
@Json
public record ClusterNode(String name, String address, NodeRole role, long term, long appliedIndex, long lag,
    SealState seal, String version, @OmitEmpty @Nullable Long clockOffset, @OmitEmpty @Nullable String reason,
    @OmitEmpty @Nullable BackupTargetStatus backupTarget) {

  /** Without the backup target. */
  public ClusterNode(String name, String address, NodeRole role, long term, long appliedIndex, long lag,
      SealState seal, String version, @Nullable Long clockOffset, @Nullable String reason) {
    this(name, address, role, term, appliedIndex, lag, seal, version, clockOffset, reason, null);
  }
}
