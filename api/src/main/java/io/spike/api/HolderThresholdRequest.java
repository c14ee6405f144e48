package io.spike.api;

/**
 * Sets how many holders a restore needs.
 *
 * @param threshold from 1 to 32
 */
@Json
public record HolderThresholdRequest(int threshold) {}
