/** A store without a cluster, for in-process benchmarks. */
@NullMarked
package io.spike.bench.alone;

import org.jspecify.annotations.NullMarked;
