/** The plain HTTP port for probes and Prometheus. Serves nothing that needs authentication. */
@NullMarked
package io.spike.nexus.api.probe;

import org.jspecify.annotations.NullMarked;
