/** Tenant services: name resolution, lifecycle, limits, retention and break-glass grants. */
@org.jspecify.annotations.NullMarked
package io.spike.nexus.tenant;
