/**
 * The event log: the replicated state machine, batch framing and storage.
 *
 * <p>Request IDs are scoped to the tenant and caller. They appear in proxy logs, and with global IDs anyone who learned
 * one could use it first and so block the write. Apply looks for an earlier success of a request before it checks the
 * proposal's expiry, so an expired proposal can safely be sent again with a new one.
 *
 * <p>Re-encryption after a key rotation tracks a log position instead of a count of old payloads, because a replay has
 * no payloads to count.
 */
@NullMarked
package io.spike.store.log;

import org.jspecify.annotations.NullMarked;
