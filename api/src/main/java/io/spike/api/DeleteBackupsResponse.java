package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of deleting backups.
 *
 * @param files the names of the backups and their markers
 * @param retainsVersions whether a versioned bucket still has old versions of them, for example under a lock
 * @param err null on success
 */
@Json
public record DeleteBackupsResponse(List<String> files, @OmitEmpty boolean retainsVersions, @Nullable ErrorCode err) {}
