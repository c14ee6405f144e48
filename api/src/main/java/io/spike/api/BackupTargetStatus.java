package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The backup target of a node that is not initialized.
 *
 * @param state what the node has found there
 * @param detail the newest backup, or the cause of a failure, as a clause; otherwise null
 */
@Json
public record BackupTargetStatus(BackupTargetState state, @OmitEmpty @Nullable String detail) {}
