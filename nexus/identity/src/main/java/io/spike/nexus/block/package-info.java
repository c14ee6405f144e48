/**
 * Blocks of SPIFFE IDs, for certificates that are valid for too long to wait for their expiry.
 *
 * <p>A revocation list would need the offline CA's key and a file on every host, and would end no token. The roles that
 * lead to the root key cannot be blocked, because Keepers and sealed nodes accept them without reading blocks.
 */
@NullMarked
package io.spike.nexus.block;

import org.jspecify.annotations.NullMarked;
