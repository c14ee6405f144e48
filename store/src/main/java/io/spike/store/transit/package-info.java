/** Transit keys: named, versioned encryption keys that are stored as metadata records. */
@NullMarked
package io.spike.store.transit;

import org.jspecify.annotations.NullMarked;
