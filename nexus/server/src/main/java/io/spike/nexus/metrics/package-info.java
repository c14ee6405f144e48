/**
 * Prometheus metrics: node state, requests and resource limits. Nothing here blocks a request.
 *
 * <p>They use the Prometheus client, because Dropwizard Metrics has no labels, and its timers cannot be aggregated
 * across nodes.
 */
@NullMarked
package io.spike.nexus.metrics;

import org.jspecify.annotations.NullMarked;
