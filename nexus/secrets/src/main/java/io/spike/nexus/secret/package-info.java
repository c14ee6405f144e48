/**
 * The secret services: write, read, list, remove and import.
 *
 * <p>Attributes are kept in a secret's metadata, because inside a version a plain write would drop them. A workload
 * binding only narrows access; otherwise a writer could give access that no policy shows.
 */
@NullMarked
package io.spike.nexus.secret;

import org.jspecify.annotations.NullMarked;
