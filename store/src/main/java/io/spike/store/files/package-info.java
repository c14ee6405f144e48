/** File and directory utilities. */
@NullMarked
package io.spike.store.files;

import org.jspecify.annotations.NullMarked;
