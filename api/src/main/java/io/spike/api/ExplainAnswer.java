package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether an identity may perform an action, and why.
 *
 * @param allowed whether the action is allowed
 * @param reason a clause naming the role or policy that allows it, or what is missing
 * @param policy the policy that allows it; null if a role does or it is denied
 * @param near if denied, the policies that fail on only one condition
 */
@Json
public record ExplainAnswer(boolean allowed, String reason, @Nullable PolicyVersion policy, List<Near> near,
    @Nullable ErrorCode err) {

  /**
   * A version of a policy.
   *
   * @param position the position of the entry that wrote it
   */
  @Json
  public record PolicyVersion(String name, long version, Position position) {}

  /**
   * A policy that fails on only one condition.
   *
   * @param missing that condition, as a clause whose subject is the policy
   */
  public record Near(PolicyVersion policy, String missing) {}
}
