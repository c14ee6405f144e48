package io.spike.store.entry;

/**
 * Identifies one encrypted payload of a log entry; a lookup key, not a cryptographic one.
 *
 * @param type {@link PayloadType#DESCRIPTOR} or {@link PayloadType#VALUE}
 */
public record PayloadKey(long sequence, PayloadType type) {}
