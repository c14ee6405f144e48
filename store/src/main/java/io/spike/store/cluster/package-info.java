/** Cluster state: identity, root keys and their share sets, seal and feature level. */
@NullMarked
package io.spike.store.cluster;

import org.jspecify.annotations.NullMarked;
