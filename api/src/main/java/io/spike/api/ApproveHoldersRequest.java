package io.spike.api;

/**
 * Approves the holders that a restore brought back.
 *
 * @param revision that of the list that a person has reviewed
 */
@Json
public record ApproveHoldersRequest(long revision) {}
