/** The web console's files, and the rules for serving them. */
@NullMarked
package io.spike.console;

import org.jspecify.annotations.NullMarked;
