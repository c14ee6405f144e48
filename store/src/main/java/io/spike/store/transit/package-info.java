/**
 * Transit keys: named, versioned encryption keys that are stored as metadata records.
 *
 * <p>As records they need no code of their own for sealing, key rotation, backups and erasure, and no API for secrets
 * can return them. Each version has a random ID, because a restore or a deletion can reuse its number.
 */
@NullMarked
package io.spike.store.transit;

import org.jspecify.annotations.NullMarked;
