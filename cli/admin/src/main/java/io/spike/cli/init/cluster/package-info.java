/** The steps of {@code spike init} that call the running servers. */
@NullMarked
package io.spike.cli.init.cluster;

import org.jspecify.annotations.NullMarked;
