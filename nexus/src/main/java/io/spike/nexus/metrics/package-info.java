/** Prometheus metrics: node state, requests and resource limits. Nothing here blocks a request. */
@NullMarked
package io.spike.nexus.metrics;

import org.jspecify.annotations.NullMarked;
