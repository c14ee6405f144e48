/** Clusters of real processes, started from the distribution with {@code spike dev}. */
@NullMarked
package io.spike.testkit.process;

import org.jspecify.annotations.NullMarked;
