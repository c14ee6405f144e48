/** The secret services: write, read, list, remove and import. */
@NullMarked
package io.spike.nexus.secret;

import org.jspecify.annotations.NullMarked;
