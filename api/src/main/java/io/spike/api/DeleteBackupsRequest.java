package io.spike.api;

/**
 * Deletes another history's scheduled backups.
 *
 * @param history as the cluster's backup status names it
 * @param force whether to delete them even if one was written after this cluster's history began
 * @param dryRun whether to only list the files
 */
@Json(required = "history")
public record DeleteBackupsRequest(String history, @OmitEmpty boolean force, @OmitEmpty boolean dryRun) {}
