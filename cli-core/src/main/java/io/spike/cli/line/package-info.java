/** The command-line model and parser, written without reflection to keep start-up fast. */
@NullMarked
package io.spike.cli.line;

import org.jspecify.annotations.NullMarked;
