/** The event log: the replicated state machine, batch framing and storage. */
@NullMarked
package io.spike.store.log;

import org.jspecify.annotations.NullMarked;
