/** Metadata records for secrets and tokens. */
@NullMarked
package io.spike.store.metadata;

import org.jspecify.annotations.NullMarked;
