package io.spike.api;

import java.util.List;

/**
 * The holders of recovery shards.
 *
 * @param holders sorted by name
 * @param threshold how many of them a restore needs
 * @param revision changes with every change of the holders
 * @param ready whether the holders would receive a new root key, so that a rotation needs no export
 * @param summary the state and the next step, as a clause
 * @param uncoveredBackups as of this node's last check of the backup target
 */
@Json
public record HoldersResponse(List<HolderStatus> holders, int threshold, long revision, boolean ready, String summary,
    @OmitEmpty List<UncoveredBackup> uncoveredBackups) {}
