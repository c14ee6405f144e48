/** Audit records, and flood control for denials. */
@NullMarked
package io.spike.nexus.audit;

import org.jspecify.annotations.NullMarked;
