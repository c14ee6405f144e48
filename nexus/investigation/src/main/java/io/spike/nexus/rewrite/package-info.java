/** Replaces one value inside a secret, and keeps every other byte. */
@NullMarked
package io.spike.nexus.rewrite;

import org.jspecify.annotations.NullMarked;
