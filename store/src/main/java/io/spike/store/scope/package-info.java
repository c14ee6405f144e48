/** Scopes: tenant folders with their own usage counters and limits. */
@NullMarked
package io.spike.store.scope;

import org.jspecify.annotations.NullMarked;
