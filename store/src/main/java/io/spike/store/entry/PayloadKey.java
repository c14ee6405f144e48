package io.spike.store.entry;

/**
 * Identifies one payload of an entry.
 *
 * @param part {@link Part#DESCRIPTOR} or {@link Part#VALUE}
 */
public record PayloadKey(long sequence, Part part) {}
