package io.spike.api;

/**
 * A scheduled backup that the current holders cannot unseal.
 *
 * @param file its name at the backup target
 * @param rootEpoch the epoch of its root key
 * @param needs what unseals it instead, as a phrase
 */
@Json
public record UncoveredBackup(String file, long rootEpoch, String needs) {}
