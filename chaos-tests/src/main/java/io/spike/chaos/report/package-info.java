/** The verdict and the latency plot of a run. */
@NullMarked
package io.spike.chaos.report;

import org.jspecify.annotations.NullMarked;
