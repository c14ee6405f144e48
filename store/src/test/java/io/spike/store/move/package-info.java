/** Tests of tenant export and import. */
@NullMarked
package io.spike.store.move;

import org.jspecify.annotations.NullMarked;
