/**
 * Incidents: what one identity or leak has exposed, and what has been done about it (ADR-0074). {@link
 * io.spike.nexus.incident.IncidentScan} finds the items and their state; {@link io.spike.nexus.incident.Incidents} is the service.
 */
@NullMarked
package io.spike.nexus.incident;

import org.jspecify.annotations.NullMarked;
