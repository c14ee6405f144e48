/**
 * Just enough HTTP/2 (RFC 9113), HPACK (RFC 7541) and gRPC for one server-streaming call over a Unix socket. Uses only
 * JDK channels and no threads, to keep the startup of short-lived commands fast.
 */
@NullMarked
package io.spike.identity.h2;

import org.jspecify.annotations.NullMarked;
