/** The audit index: a local, rebuildable index of the log's audit records for audit queries. */
@NullMarked
package io.spike.store.index;

import org.jspecify.annotations.NullMarked;
