@NullMarked
package io.spike.raft.marker;

import org.jspecify.annotations.NullMarked;
