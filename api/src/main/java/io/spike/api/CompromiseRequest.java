package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a compromise, and why the certificates of that time no longer work.
 *
 * @param isolatedAt when the attacker lost access to the machines; without it, a check reports only the progress
 * @param oldAuthorities the CAs that were replaced since, as Base64 of DER
 * @param svidLifetimeSeconds if the CA was kept instead, the longest lifetime of the SVIDs that it issues
 * @param plan to start the recovery, the ID of the plan that a person has confirmed
 */
@Json
public record CompromiseRequest(@OmitEmpty @Nullable Instant isolatedAt, @OmitEmpty List<String> oldAuthorities,
    @OmitEmpty long svidLifetimeSeconds, @OmitEmpty String plan) {

  /** Asks only for the progress. */
  public static final CompromiseRequest PROGRESS = new CompromiseRequest(null, List.of(), 0, "");

  public CompromiseRequest withPlan(String id) {
    return new CompromiseRequest(isolatedAt, oldAuthorities, svidLifetimeSeconds, id);
  }
}
