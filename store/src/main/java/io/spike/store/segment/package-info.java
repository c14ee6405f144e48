/** The stored formats and deciders of log compaction (ADR-0050). Needs no key. */
@NullMarked
package io.spike.store.segment;

import org.jspecify.annotations.NullMarked;
