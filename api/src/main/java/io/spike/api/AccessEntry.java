package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One way to access, through a policy or a built-in role.
 *
 * @param kind {@code grant} if revoking {@code subject} on {@code path} removes it, {@code policy} for any other policy, or {@code built-in}
 * @param subject whom it names: a subject, a SPIFFE ID pattern, or a description
 * @param level a level, or a list of permissions
 * @param path a path as in {@link GrantAccessRequest}, a pattern, or empty if the caller may not see it
 * @param tenant the tenant that stores the policy; empty for the system tenant
 * @param policy the policy's name; empty for a built-in role, or if the caller may not see the policy
 * @param state {@code possible} if it depends on something that SPIKE does not know, such as the groups of someone who has not logged in
 * @param note what it depends on, or how it applies to the requested subject
 * @param lastUsed when its subjects last read or wrote there, except for up to ten minutes of repeated reads; null if that is not recorded, or the caller may not audit
 * @param holders for a group or a pattern, the matching login roles and known identities. Unless the request has
 *     {@code allHolders}, those beyond 100 are replaced by one entry, {@code and others}
 * @param through the AppRole role whose secret IDs it allows creating. It then follows the entry that gives that role access, and
 *     its level and path are those of the secret IDs
 * @param timeLimit null if it applies at all times
 */
@Json
public record AccessEntry(@JsonField(oneOf = {
    "grant", "policy", "built-in"}) String kind, String subject, String level,
    String path, @OmitEmpty String tenant, @OmitEmpty String policy,
    @JsonField(oneOf = {"active", "possible", "inactive"}) String state, @OmitEmpty String note,
    @OmitEmpty @Nullable Instant lastUsed, @OmitEmpty List<AccessHolder> holders, @OmitEmpty String through,
    @OmitEmpty @Nullable TimeLimit timeLimit) {

  public static final String GRANT = "grant";
  public static final String POLICY = "policy";
  public static final String BUILT_IN = "built-in";
  public static final String ACTIVE = "active";
  public static final String POSSIBLE = "possible";
  public static final String INACTIVE = "inactive";

  /** An entry that depends on no role. */
  public AccessEntry(String kind, String subject, String level, String path, String tenant, String policy, String state,
      String note, @Nullable Instant lastUsed, List<AccessHolder> holders, @Nullable TimeLimit timeLimit) {
    this(kind, subject, level, path, tenant, policy, state, note, lastUsed, holders, "", timeLimit);
  }

  public AccessEntry withThrough(String role) {
    return new AccessEntry(kind, subject, level, path, tenant, policy, state, note, lastUsed, holders, role, timeLimit);
  }

  /**
   * Someone to whom an entry applies.
   *
   * @param subject a login, a SPIFFE ID or a login role
   * @param lastUsed when it last read or wrote there; null if that is not recorded
   */
  @Json
  public record AccessHolder(String subject, @OmitEmpty @Nullable Instant lastUsed) {}
}
