/** Tests of the benchmarks. */
@NullMarked
package io.spike.bench.replay;

import org.jspecify.annotations.NullMarked;
