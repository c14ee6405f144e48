/** The {@code spike init} commands, which set up and maintain a cluster on machines. */
@NullMarked
package io.spike.cli.init;

import org.jspecify.annotations.NullMarked;
