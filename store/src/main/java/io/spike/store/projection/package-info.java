/**
 * State that a node derives from the log: keys, names and policies in memory while unsealed, and asynchronous
 * projections that may lag.
 */
@NullMarked
package io.spike.store.projection;

import org.jspecify.annotations.NullMarked;
