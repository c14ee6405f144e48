/** The {@code spike secret} commands. */
@NullMarked
package io.spike.cli.secret;

import org.jspecify.annotations.NullMarked;
