/** The {@code spike access} commands, which grant, revoke and list access by name. */
@NullMarked
package io.spike.cli.access;

import org.jspecify.annotations.NullMarked;
