/** Periodic tasks: their declaration and the loop that runs them. */
@NullMarked
package io.spike.nexus.task;

import org.jspecify.annotations.NullMarked;
