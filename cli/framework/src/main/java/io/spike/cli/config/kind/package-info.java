/** How each kind of configuration object is read from a cluster, reviewed and written. */
@NullMarked
package io.spike.cli.config.kind;

import org.jspecify.annotations.NullMarked;
