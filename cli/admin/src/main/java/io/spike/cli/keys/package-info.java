/** The commands that split or combine a key on the caller's machine. */
@NullMarked
package io.spike.cli.keys;

import org.jspecify.annotations.NullMarked;
