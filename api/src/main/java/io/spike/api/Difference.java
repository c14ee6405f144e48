package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * The changes to one subject between two points in time. Contains no values.
 *
 * @param subject {@code secret}, {@code policy}, {@code tenant}, {@code key}, {@code member}, {@code issuer} or {@code cluster}
 * @param name the secret's path as commands take it, or the policy's or tenant's name; empty if there is only one such
 *     subject
 * @param tenant the tenant of a policy or issuer; empty for the system tenant and for other subjects
 * @param before the earlier state: a secret's version, or a policy's or issuer's version and text; empty for nothing. For a sealed
 *     or erased tenant it is reported as unknown, and names are withheld too
 * @param after the final state; for other subjects, what the latest entry says
 * @param kinds the distinct entry kinds (see docs/verify.md), in order
 * @param actors the distinct SPIFFE IDs that made the changes, in order
 * @param entries the number of entries
 * @param position the latest entry's position
 * @param time the latest entry's time
 */
@Json
public record Difference(@JsonField(oneOf = {
    "secret", "policy", "tenant", "key", "member", "issuer", "cluster"}) String subject,
    String name, @OmitEmpty String tenant, String before, String after, List<String> kinds, List<String> actors,
    long entries, Position position, Instant time) {

  public Difference {
    kinds = List.copyOf(kinds);
    actors = List.copyOf(actors);
  }
}
