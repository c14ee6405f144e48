/** Signs the event log: periodically, for callers that need a current checkpoint, and for backups. */
@NullMarked
package io.spike.nexus.checkpoint;

import org.jspecify.annotations.NullMarked;
