/** Clusters for tests: nodes in the test's JVM here, real processes in {@link io.spike.testkit.process}. */
@NullMarked
package io.spike.testkit;

import org.jspecify.annotations.NullMarked;
