/** Event-sourced secrets: their state, commands and events. Pure functions over records. */
@NullMarked
package io.spike.store.secret;

import org.jspecify.annotations.NullMarked;
