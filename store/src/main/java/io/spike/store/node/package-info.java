/** Per-node state: how far each node has purged removed data from its files. */
@NullMarked
package io.spike.store.node;

import org.jspecify.annotations.NullMarked;
