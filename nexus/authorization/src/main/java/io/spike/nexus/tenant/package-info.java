/** Tenant services: name resolution, lifecycle, limits, retention and break-glass access. */
@org.jspecify.annotations.NullMarked
package io.spike.nexus.tenant;
