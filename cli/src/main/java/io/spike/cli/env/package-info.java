/** Secrets as environment variables and {@code KEY=value} files. */
@NullMarked
package io.spike.cli.env;

import org.jspecify.annotations.NullMarked;
