package io.spike.api;

/**
 * Cancels a planned move.
 *
 * @param force whether to accept writes again even if the backup target shows a restore, or is unreachable
 */
@Json
public record CancelMoveRequest(@OmitEmpty boolean force) {}
