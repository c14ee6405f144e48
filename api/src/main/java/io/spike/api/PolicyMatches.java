package io.spike.api;

import java.util.List;

/**
 * What a proposed policy matches.
 *
 * @param policy its name
 * @param secretCount the number of matching secrets, including deleted ones
 * @param secrets the paths of the first 20
 * @param operations the matching {@code spike/system/} paths, which stand for operations
 * @param identityCount the number of known identities to which it grants access
 * @param identities the SPIFFE IDs of the first 20
 * @param roles the first 20 login roles that can yield such an identity
 * @param truncated whether there were too many secrets or identities to check, so that the counts are lower bounds
 */
@Json
public record PolicyMatches(String policy, long secretCount, List<String> secrets, List<String> operations,
    long identityCount, List<String> identities, List<RoleGrant> roles, boolean truncated) {}
