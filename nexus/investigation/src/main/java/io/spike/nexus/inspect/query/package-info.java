/** Queries and listings of audit records and log entries, and the gaps in their results. */
@NullMarked
package io.spike.nexus.inspect.query;

import org.jspecify.annotations.NullMarked;
