/** The old cluster's part in a planned move: it stops all changes until the move is canceled. */
@NullMarked
package io.spike.nexus.freeze;

import org.jspecify.annotations.NullMarked;
