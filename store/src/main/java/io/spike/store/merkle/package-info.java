/**
 * The Merkle tree over the log's entries, as defined in RFC 9162, section 2.1. Pure functions, independent of the store
 * and of keys.
 */
@NullMarked
package io.spike.store.merkle;

import org.jspecify.annotations.NullMarked;
