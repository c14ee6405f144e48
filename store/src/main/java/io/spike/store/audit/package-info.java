/** Audit entries: access records and their commitments, denials, retention, and the rules for accepting them. */
@NullMarked
package io.spike.store.audit;

import org.jspecify.annotations.NullMarked;
