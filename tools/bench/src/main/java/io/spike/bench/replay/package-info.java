/** Benchmarks of a node's recovery, on the store alone. */
@NullMarked
package io.spike.bench.replay;

import org.jspecify.annotations.NullMarked;
