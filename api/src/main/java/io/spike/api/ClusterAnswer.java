package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to {@code GET /v1/cluster}: the cluster as the responding node sees it.
 *
 * @param clusterId lower-case hex; empty before initialization
 * @param initialized whether the cluster was bootstrapped
 * @param nodes all members, including the responding one
 * @param keepers all configured Keepers
 * @param position the last applied position; null before initialization
 * @param leader the leader's name; null if unknown
 * @param term the latest known Raft term
 * @param rootKey the root key's status; null before initialization
 * @param backup the backup status as a clause; null if the responding node has no scheduled backups
 * @param store the store's size, growth rate and time until the fullest disk is full, as a clause; null if unknown
 * @param history identifies the bootstrap or restore that the cluster began with; null before initialization
 * @param rehearsal whether the cluster is a restore rehearsal
 * @param upgrade the feature level and the progress of an upgrade; null before initialization
 * @param continuousBackup null unless it is on
 * @param frozenAt the final position of a planned move, which has stopped writes; null if there is none
 * @param problems one for each code, most severe first
 */
@Json
public record ClusterAnswer(String clusterId, boolean initialized, List<ClusterNode> nodes, List<ClusterKeeper> keepers,
    @Nullable Position position, @Nullable String leader, long term, @OmitEmpty @Nullable RootKeyStatus rootKey,
    @OmitEmpty @Nullable String backup, @OmitEmpty @Nullable String store,
    @OmitEmpty @Nullable String history, @OmitEmpty boolean rehearsal, @OmitEmpty @Nullable UpgradeStatus upgrade,
    @OmitEmpty @Nullable ContinuousBackupStatus continuousBackup,
    @OmitEmpty @Nullable Position frozenAt, @OmitEmpty @Nullable List<ClusterProblem> problems) {

  public ClusterAnswer {
    nodes = List.copyOf(nodes);
    keepers = List.copyOf(keepers);
    problems = problems == null ? null : List.copyOf(problems);
  }

  /** Without a list of problems. */
  public ClusterAnswer(String clusterId, boolean initialized, List<ClusterNode> nodes, List<ClusterKeeper> keepers,
      @Nullable Position position, @Nullable String leader, long term, @Nullable RootKeyStatus rootKey,
      @Nullable String backup, @Nullable String store, @Nullable String history, boolean rehearsal,
      @Nullable UpgradeStatus upgrade, @Nullable ContinuousBackupStatus continuousBackup, @Nullable Position frozenAt) {
    this(clusterId, initialized, nodes, keepers, position, leader, term, rootKey, backup, store, history, rehearsal,
        upgrade, continuousBackup, frozenAt, null);
  }

  public ClusterAnswer withProblems(List<ClusterProblem> found) {
    return new ClusterAnswer(clusterId, initialized, nodes, keepers, position, leader, term, rootKey, backup, store,
        history, rehearsal, upgrade, continuousBackup, frozenAt, found);
  }
}
