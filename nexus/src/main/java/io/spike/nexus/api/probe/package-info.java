/** The plain connector, for probes and Prometheus: no identity, and nothing that needs one. */
@NullMarked
package io.spike.nexus.api.probe;

import org.jspecify.annotations.NullMarked;
