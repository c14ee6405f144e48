package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * What the loss of all nodes would cost now, as the responding node knows it.
 *
 * @param safePosition the last position that the backup target and exported recovery shards can restore; null for none
 * @param unsafeAgeMillis the age of the oldest change after it; 0 if there is none
 * @param unsafeKeyInUse whether this node has handed out a ciphertext or a pending password that such a change is needed for
 * @param problem why changes are not becoming safe
 */
@Json
public record ContinuousBackupStatus(@OmitEmpty @Nullable Position safePosition, long unsafeAgeMillis,
    boolean unsafeKeyInUse,
    @OmitEmpty @Nullable String problem) {}
