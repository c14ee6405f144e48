/** Secrets as environment variables and files of keys and values. */
@NullMarked
package io.spike.cli.env;

import org.jspecify.annotations.NullMarked;
