package io.spike.store.scrub;

import io.spike.store.entry.ScrubRange;
import java.util.Optional;

/**
 * The hash of a range of database rows, which replicas compare to detect corruption.
 *
 * @param hash SHA-256 over each row as u8 number of its family ‖ u32 length ‖ key ‖ u32 length ‖ value; not copied
 * @param nextRange the start of the following rows; empty if there are none
 * @param corruption one clause naming the first entry that does not match the Merkle tree
 */
public record RowDigest(byte[] hash, Optional<ScrubRange> nextRange, Optional<String> corruption) {}
