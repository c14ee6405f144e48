/** Event-sourced policies and their evaluation. Decisions are pure functions over records. */
@NullMarked
package io.spike.store.policy;

import org.jspecify.annotations.NullMarked;
