/** Settings and value types that the other packages of this module share with its users. */
@NullMarked
package io.spike.raft.model;

import org.jspecify.annotations.NullMarked;
