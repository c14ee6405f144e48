package io.spike.store.entry;

/**
 * Identifies one payload of an entry.
 *
 * @param type {@link PayloadType#DESCRIPTOR} or {@link PayloadType#VALUE}
 */
public record PayloadKey(long sequence, PayloadType type) {}
