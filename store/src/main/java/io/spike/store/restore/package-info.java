/** Prepares a restore to an earlier point in temporary stores, and keeps later erasures in force. */
@NullMarked
package io.spike.store.restore;

import org.jspecify.annotations.NullMarked;
