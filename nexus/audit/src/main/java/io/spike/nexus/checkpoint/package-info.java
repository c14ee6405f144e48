/**
 * Signs the event log: periodically, for callers that need a current checkpoint, and for backups.
 *
 * <p>A compacted log keeps a few hashes for each checkpoint forever, so checkpoints that would cover only audit entries
 * are deferred. Dropping the hashes of unused checkpoints is no alternative: a node without a quorum cannot record that
 * it served one.
 */
@NullMarked
package io.spike.nexus.checkpoint;

import org.jspecify.annotations.NullMarked;
