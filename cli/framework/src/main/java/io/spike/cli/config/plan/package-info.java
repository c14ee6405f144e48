/** Compares a configuration with a cluster, and applies the differences. */
@NullMarked
package io.spike.cli.config.plan;

import org.jspecify.annotations.NullMarked;
