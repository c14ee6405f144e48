/** The storage format of entries, as specified byte for byte in docs/reference/verify.md. */
@NullMarked
package io.spike.store.entry;

import org.jspecify.annotations.NullMarked;
