/**
 * Event-sourced secrets: their state, commands and events. Pure functions over records.
 *
 * <p>An imported version keeps its source's creation time, so the times in a head must not be compared with log times.
 */
@NullMarked
package io.spike.store.secret;

import org.jspecify.annotations.NullMarked;
