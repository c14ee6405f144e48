/** Exports the log as JSON lines to standard output or an external collector. */
@NullMarked
package io.spike.cli.export;

import org.jspecify.annotations.NullMarked;
