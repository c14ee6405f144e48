/** The {@code spike config} commands. */
@NullMarked
package io.spike.cli.config;

import org.jspecify.annotations.NullMarked;
