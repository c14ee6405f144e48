/** Checkers of a history. They share no code with the product. */
@NullMarked
package io.spike.chaos.check;

import org.jspecify.annotations.NullMarked;
