package io.spike.api;

/**
 * Registers a holder of a recovery shard, or updates the holder's key.
 *
 * @param name 1 to 40 lower-case letters, digits, dots, dashes and underscores; it appears in file names at the backup target
 * @param publicKey one OpenPGP public key, armored
 * @param replace whether the holder may have had another key
 * @param force whether a replacement may leave fewer confirmed holders than the threshold
 */
@Json
public record AddHolderRequest(String name, String publicKey, @OmitEmpty boolean replace, @OmitEmpty boolean force) {}
