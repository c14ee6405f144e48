/** Finds the credentials in a version's values, and compares versions by keyed hashes. Knows nothing about callers. */
@NullMarked
package io.spike.nexus.inspect.value;

import org.jspecify.annotations.NullMarked;
