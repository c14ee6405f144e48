package io.spike.api;

/**
 * Freezes the cluster for a planned move.
 *
 * @param force whether to freeze it even while a credential is being rotated
 */
@Json
public record StartMoveRequest(@OmitEmpty boolean force) {}
