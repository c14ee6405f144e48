/**
 * Scopes: tenant folders with their own usage counters and limits.
 *
 * <p>Apply cannot see paths, so the node that encrypts a write lists the scopes that contain it. Creating a scope
 * changes the tenant's authorization, so a write that was prepared earlier is prepared again and cannot miss the scope.
 */
@NullMarked
package io.spike.store.scope;

import org.jspecify.annotations.NullMarked;
