/** The write path into the log: mutations, commands, proposals, their encryption and their outcomes. */
@NullMarked
package io.spike.store.proposal;

import org.jspecify.annotations.NullMarked;
