/** What a node does by itself, again and again: what a duty says of itself, and the one loop that runs them all. */
@NullMarked
package io.spike.nexus.task;

import org.jspecify.annotations.NullMarked;
