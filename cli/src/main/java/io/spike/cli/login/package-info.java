/** {@code spike login}, {@code logout} and {@code whoami}. */
@NullMarked
package io.spike.cli.login;

import org.jspecify.annotations.NullMarked;
