/** Blocks of SPIFFE IDs, for certificates that are valid for too long to wait for their expiry. */
@NullMarked
package io.spike.nexus.block;

import org.jspecify.annotations.NullMarked;
