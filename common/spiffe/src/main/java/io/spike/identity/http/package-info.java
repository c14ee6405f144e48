/**
 * HTTP servers on Jetty: one with mutual TLS and SVIDs, and a plaintext one for probes on loopback.
 *
 * <p>Jetty was chosen because it enforces limits on bodies, headers, connections and streams itself, and needs no
 * native code. With plain Netty we would have to write those defenses, and the JDK's server has no HTTP/2.
 */
@NullMarked
package io.spike.identity.http;

import org.jspecify.annotations.NullMarked;
