/** {@code spike audit}: queries, checkpoints, proofs and offline verification. */
@NullMarked
package io.spike.cli.audit;

import org.jspecify.annotations.NullMarked;
