/**
 * Refuses the writes for which a tenant's limit or the disks leave no room.
 *
 * <p>The proposing node decides, because deciders see neither the disks nor whether an encrypted write revokes access.
 * A tenant's share of a filling disk is a fraction of what is left; with a ranking, a quiet tenant would be refused as
 * soon as the busiest one had been.
 */
@NullMarked
package io.spike.nexus.admission;

import org.jspecify.annotations.NullMarked;
