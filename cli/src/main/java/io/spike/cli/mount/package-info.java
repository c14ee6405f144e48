/** The {@code spike mount} commands. */
@NullMarked
package io.spike.cli.mount;

import org.jspecify.annotations.NullMarked;
