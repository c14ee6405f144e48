/** Formats results as tables, JSON, YAML and CSV. */
@NullMarked
package io.spike.cli.output;

import org.jspecify.annotations.NullMarked;
