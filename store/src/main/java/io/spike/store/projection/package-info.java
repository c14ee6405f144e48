/**
 * State that a node derives from the log: keys, names and policies in memory while unsealed, and asynchronous
 * projections that may lag.
 *
 * <p>Tenants are loaded on first use, so that a restart does not take longer with their number. Deciders never read
 * projections, so what is loaded cannot affect the log.
 */
@NullMarked
package io.spike.store.projection;

import org.jspecify.annotations.NullMarked;
