/** Refuses the writes for which a tenant's limit or the disks leave no room (ADR-0072). */
@NullMarked
package io.spike.nexus.admission;

import org.jspecify.annotations.NullMarked;
