/**
 * Reaches nodes and Keepers at their last known addresses while DNS is down. Internal to SPIKE.
 *
 * <p>The JVM's stale cache is no substitute: it still blocks one caller for each lookup, and a library must not change
 * it. The SPIFFE ID authenticates a server, so an outdated address can reach only another server of the same role.
 */
@NullMarked
package io.spike.identity.dns;

import org.jspecify.annotations.NullMarked;
