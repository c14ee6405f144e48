/** The operating system, and the environment and signals of child processes. */
@NullMarked
package io.spike.cli.process;

import org.jspecify.annotations.NullMarked;
