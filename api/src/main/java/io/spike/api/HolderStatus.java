package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One holder of a recovery shard.
 *
 * @param name the holder
 * @param fingerprint of the holder's OpenPGP primary key
 * @param encryptionFingerprint of the key or subkey that shards are encrypted to; empty if the key is revoked
 * @param state {@code confirmed}, {@code unconfirmed}, {@code expired} or {@code revoked}; a confirmed holder whose key
 *     has expired still receives shards
 * @param lastProof the time of the newest challenge that the holder has decrypted; null for none
 * @param expiresAt when the key expires; null for never
 */
@Json
public record HolderStatus(String name, String fingerprint, String encryptionFingerprint, String state,
    @OmitEmpty @Nullable Instant lastProof,
    @OmitEmpty @Nullable Instant expiresAt) {}
