/** The HTTP stack alone: the cost of a server that stores nothing. */
@NullMarked
package io.spike.bench.bare;

import org.jspecify.annotations.NullMarked;
