/** What {@code spike init} and {@code spike operator holders} share. */
@NullMarked
package io.spike.cli.holder;

import org.jspecify.annotations.NullMarked;
