package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * The changes to one subject between two points in time. Contains no values.
 *
 * @param subject {@code secret}, {@code policy}, {@code tenant}, {@code key}, {@code member}, {@code issuer}, {@code cluster},
 *     {@code transit-key}, {@code mount}, {@code groups}, {@code login-roles}, {@code secret-id}, {@code id-block} or {@code defaults}
 * @param name the secret's path as commands take it, the SPIFFE ID that has the groups or the block, the login that has lost roles,
 *     {@code ISSUER/ROLE ACCESSOR} for a
 *     secret ID, or the subject's name; empty if there is only one such subject
 * @param tenant the owning tenant; empty for the system tenant, and for a secret, tenant, key, member or cluster
 * @param before the earlier state, such as a secret's version, or a policy's or issuer's version and text; empty for nothing. For a sealed
 *     or erased tenant it is reported as unknown, and names are withheld too
 * @param after the final state; for a tenant, key, member, cluster or secret ID, what the latest entry says
 * @param kinds the distinct entry kinds (see docs/reference/verify.md), in order
 * @param actors the distinct SPIFFE IDs that made the changes, in order
 * @param entries the number of entries
 * @param position the latest entry's position
 * @param time the latest entry's time
 */
@Json
public record Difference(@JsonField(oneOf = {
    "secret", "policy", "tenant", "key", "member", "issuer", "cluster", "transit-key", "mount", "groups", "secret-id",
    "defaults", "login-roles", "id-block"}) String subject,
    String name, @OmitEmpty String tenant, String before, String after, List<String> kinds, List<String> actors,
    long entries, Position position, Instant time) {

  public Difference {
    kinds = List.copyOf(kinds);
    actors = List.copyOf(actors);
  }
}
