/**
 * Finds and reapplies the revocations that a restore to an earlier point would undo.
 *
 * <p>A restored cluster cannot know whether the original still runs, and has its ID and usually its settings. Backups
 * are therefore named by history, and the log, not a setting, records that a restore is a rehearsal.
 */
@NullMarked
package io.spike.nexus.restore;

import org.jspecify.annotations.NullMarked;
