package io.spike.nexus.issuer;

import io.spike.identity.SpiffeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What a verified JWT shows about its issuer's roles that bind groups.
 *
 * @param hasGroupsByRole whether it has the groups that each binds, by name; without the roles about which it says nothing
 * @param isPerson whether it is known to be a person's, whose subject does not change with each login
 * @param issuedAt as in {@link ClaimedGroups}; now if the JWT does not say
 * @param idsWithGroups the person's IDs under which {@link GroupDirectory} may know a newer JWT
 */
public record ClaimedRoles(Map<String, Boolean> hasGroupsByRole, boolean isPerson, Instant issuedAt,
    List<SpiffeId> idsWithGroups) {}
