/** Tenants: their records, keys, settings and lifecycle. */
@NullMarked
package io.spike.store.tenant;

import org.jspecify.annotations.NullMarked;
