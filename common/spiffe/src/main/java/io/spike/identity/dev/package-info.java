/**
 * Identities for development and tests: an in-memory certificate authority and a Workload API server backed by it.
 *
 * <p>Anyone who can open its socket gets keys, so it starts only with a development switch. Nothing here is stored.
 */
@NullMarked
package io.spike.identity.dev;

import org.jspecify.annotations.NullMarked;
