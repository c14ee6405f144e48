/** How a process divides its memory. */
@NullMarked
package io.spike.store.memory;

import org.jspecify.annotations.NullMarked;
