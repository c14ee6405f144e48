@NullMarked
package io.spike.raft.model;

import org.jspecify.annotations.NullMarked;
