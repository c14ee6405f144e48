/** The base class of the {@code bench.sh} commands. */
@NullMarked
package io.spike.bench.command;

import org.jspecify.annotations.NullMarked;
