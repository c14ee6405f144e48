/** {@code spike context}: named connection settings, and the tokens stored for them. */
@NullMarked
package io.spike.cli.context;

import org.jspecify.annotations.NullMarked;
