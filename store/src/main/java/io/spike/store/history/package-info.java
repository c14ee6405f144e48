/** Reads log entries and their audit records wherever they are: in the log, in a segment or in the archive. */
@NullMarked
package io.spike.store.history;

import org.jspecify.annotations.NullMarked;
