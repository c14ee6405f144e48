/** The {@code spike auth} commands, which manage trusted issuers and their roles. */
@NullMarked
package io.spike.cli.auth;

import org.jspecify.annotations.NullMarked;
