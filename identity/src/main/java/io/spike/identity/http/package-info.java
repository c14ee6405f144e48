/** HTTP servers on Jetty: one with mutual TLS and SVIDs, and a plaintext one for probes on loopback. */
@NullMarked
package io.spike.identity.http;

import org.jspecify.annotations.NullMarked;
