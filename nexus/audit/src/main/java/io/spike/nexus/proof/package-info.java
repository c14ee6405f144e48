/** Proofs of the log: its signed head, its public key, and bundles that prove entries. */
@NullMarked
package io.spike.nexus.proof;

import org.jspecify.annotations.NullMarked;
