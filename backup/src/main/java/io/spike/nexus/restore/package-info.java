/** Finds and reapplies the revocations that a restore to an earlier point would undo. */
@NullMarked
package io.spike.nexus.restore;

import org.jspecify.annotations.NullMarked;
