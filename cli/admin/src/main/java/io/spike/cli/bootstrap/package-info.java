/** {@code spike bootstrap}, which gives a new cluster its root key. */
@NullMarked
package io.spike.cli.bootstrap;

import org.jspecify.annotations.NullMarked;
