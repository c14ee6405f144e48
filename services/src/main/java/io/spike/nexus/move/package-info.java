/** Point-in-time restore, export and import of tenants. */
@NullMarked
package io.spike.nexus.move;

import org.jspecify.annotations.NullMarked;
