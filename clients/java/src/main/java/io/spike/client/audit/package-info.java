/**
 * Offline verification of proofs, using only a bundle and the log's public key. Written from docs/reference/verify.md. It
 * deliberately shares no code with the server, so that a bug in the prover cannot be hidden by the same bug in the
 * verifier.
 */
@NullMarked
package io.spike.client.audit;

import org.jspecify.annotations.NullMarked;
