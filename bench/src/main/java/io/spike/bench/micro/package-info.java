/**
 * {@code spike bench micro}: JMH microbenchmarks.
 *
 * <p>Benchmark fields are not final, to prevent constant folding.
 */
@NullMarked
package io.spike.bench.micro;

import org.jspecify.annotations.NullMarked;
