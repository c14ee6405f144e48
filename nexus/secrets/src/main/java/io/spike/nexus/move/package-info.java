/**
 * Point-in-time restore, export and import of tenants.
 *
 * <p>Users erase the source after an import, so the import compares both directions: each chunk states the ranges of
 * names that it covers. The reason of an imported entry marks its source, and only an item whose last change has that
 * mark may be pruned. The mark's text is a stored format.
 */
@NullMarked
package io.spike.nexus.move;

import org.jspecify.annotations.NullMarked;
