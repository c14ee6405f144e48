/** Tenant exports: the contents of their chunks and the key that they are encrypted to. */
@NullMarked
package io.spike.store.move;

import org.jspecify.annotations.NullMarked;
