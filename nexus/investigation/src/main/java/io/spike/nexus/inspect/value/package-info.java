/**
 * Finds the credentials in a version's values, and compares versions by keyed hashes. Knows nothing about callers.
 *
 * <p>Only whole words match. With any substring, a reader could spell out another secret letter by letter, without an
 * audited read. Frequent values are not taken for settings, because a widely shared password would then disappear.
 */
@NullMarked
package io.spike.nexus.inspect.value;

import org.jspecify.annotations.NullMarked;
