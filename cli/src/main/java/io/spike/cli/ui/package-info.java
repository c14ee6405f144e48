/** {@code spike ui}: the web console on loopback. */
@NullMarked
package io.spike.cli.ui;

import org.jspecify.annotations.NullMarked;
