/** Audit queries, reports and listings over the event log. */
@NullMarked
package io.spike.nexus.inspect;

import org.jspecify.annotations.NullMarked;
