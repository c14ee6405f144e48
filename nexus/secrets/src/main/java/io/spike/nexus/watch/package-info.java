/**
 * Streams changes to watching clients.
 *
 * <p>A client's cache has a watch of its own kind, which checks each cached path. The event watch cannot serve it,
 * because some ways to lose access have no log entry, and its heartbeats do not prove a quorum.
 */
@NullMarked
package io.spike.nexus.watch;

import org.jspecify.annotations.NullMarked;
