/** Connects to a cluster with an SVID or a token. */
@NullMarked
package io.spike.cli.connection;

import org.jspecify.annotations.NullMarked;
