package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * What happened to one thing between two moments. No values.
 *
 * @param subject {@code secret}, {@code policy}, {@code tenant}, {@code key}, {@code member} or {@code cluster}
 * @param name path of the secret as commands take it, or name of the policy or tenant; empty where there is one alone
 * @param tenant whose policy it is, by name; empty for the system tenant's and for everything else
 * @param before what was there then: a secret's version, a policy's version and text; empty for nothing, and said not to be known
 *     where the tenant is sealed or erased, whose names are not told either
 * @param after what was there in the end; for other subjects what the newest entry says
 * @param kinds of the entries, as docs/verify.md names them, in their order, each once
 * @param actors SPIFFE IDs of who did it, in their order, each once
 * @param entries how many there were
 * @param position of the newest
 * @param time of the newest
 */
@Json
public record Difference(@JsonField(oneOf = {
    "secret", "policy", "tenant", "key", "member", "cluster"}) String subject,
    String name, @OmitEmpty String tenant, String before, String after, List<String> kinds, List<String> actors,
    long entries, Position position, Instant time) {

  /** Copies the lists. */
  public Difference {
    kinds = List.copyOf(kinds);
    actors = List.copyOf(actors);
  }
}
