package io.spike.api;

import java.util.List;

/**
 * Removes holders of recovery shards, all or none.
 *
 * @param names the holders
 * @param force whether fewer confirmed holders than the threshold may remain
 */
@Json
public record RemoveHoldersRequest(List<String> names, @OmitEmpty boolean force) {}
