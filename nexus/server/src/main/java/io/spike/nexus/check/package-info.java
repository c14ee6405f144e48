/**
 * The background checks whose results a node adds to the cluster's list of problems.
 *
 * <p>Every node computes the list of problems, because it matters most when there is no leader. Accepted problems are a
 * setting of the nodes, so that the CLI, the console and the metric agree, and a restore does not carry them elsewhere.
 */
@NullMarked
package io.spike.nexus.check;

import org.jspecify.annotations.NullMarked;
