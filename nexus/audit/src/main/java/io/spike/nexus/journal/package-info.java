/** The on-disk journal of access records, and their transfer into the log. */
@NullMarked
package io.spike.nexus.journal;

import org.jspecify.annotations.NullMarked;
