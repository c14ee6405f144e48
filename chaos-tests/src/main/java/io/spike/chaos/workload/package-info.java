/** Clients that load the cluster and record what they observe. */
@NullMarked
package io.spike.chaos.workload;

import org.jspecify.annotations.NullMarked;
