/**
 * Reports on who knows which secret values. They build on {@code query} and {@code access}.
 *
 * <p>No fingerprint of a value is stored. A rebuilt index would lack those of removed values, so nodes would disagree,
 * and in the log they would let whoever has the keys test guesses of a destroyed value.
 */
@NullMarked
package io.spike.nexus.inspect.exposure;

import org.jspecify.annotations.NullMarked;
