/** Reports on who knows which secret values. They build on {@code query} and {@code access}. */
@NullMarked
package io.spike.nexus.inspect.exposure;

import org.jspecify.annotations.NullMarked;
