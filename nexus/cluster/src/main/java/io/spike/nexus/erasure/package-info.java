/** Erases destroyed and expired data from this node's files. */
@NullMarked
package io.spike.nexus.erasure;

import org.jspecify.annotations.NullMarked;
