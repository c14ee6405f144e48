/**
 * Compares secrets, and plans copies and moves, for the CLI and the console. Equality would confirm a guess, so values are
 * compared only through {@link io.spike.nexus.copy.CallerReads}, like reads that the caller makes itself.
 */
@NullMarked
package io.spike.nexus.copy;

import org.jspecify.annotations.NullMarked;
