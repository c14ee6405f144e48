/**
 * The event store: commands and events, envelope encryption, the event log, the current state of each object, and what
 * is derived from them. No networking.
 */
@NullMarked
package io.spike.store;

import org.jspecify.annotations.NullMarked;
