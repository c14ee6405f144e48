/** The base class of the {@code spike bench} commands. */
@NullMarked
package io.spike.bench.command;

import org.jspecify.annotations.NullMarked;
