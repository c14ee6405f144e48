/** Reports on who may do what, and why. They build on {@code query}. */
@NullMarked
package io.spike.nexus.inspect.access;

import org.jspecify.annotations.NullMarked;
