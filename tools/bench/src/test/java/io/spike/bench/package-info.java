/** Tests of the benchmarks. */
@NullMarked
package io.spike.bench;

import org.jspecify.annotations.NullMarked;
