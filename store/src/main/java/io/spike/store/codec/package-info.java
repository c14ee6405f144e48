/** The storage format of entries and the wire format of proposals, except for the subject-specific fields. */
@NullMarked
package io.spike.store.codec;

import org.jspecify.annotations.NullMarked;
