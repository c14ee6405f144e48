/**
 * Divergence detection. Nodes compare their state at points agreed through the log; a node contradicted by a majority
 * of all members fences itself.
 */
@NullMarked
package io.spike.nexus.comparison;

import org.jspecify.annotations.NullMarked;
