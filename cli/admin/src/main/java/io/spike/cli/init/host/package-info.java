/** Installs a host's files on that host. */
@NullMarked
package io.spike.cli.init.host;

import org.jspecify.annotations.NullMarked;
