/**
 * The event store: events, deciders and evolvers, envelope encryption, the event log, heads and projections. No
 * networking.
 */
@NullMarked
package io.spike.store;

import org.jspecify.annotations.NullMarked;
