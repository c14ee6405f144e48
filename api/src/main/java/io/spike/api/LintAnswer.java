package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Likely mistakes in policies.
 *
 * @param findings grouped by policy, in policy order
 * @param unchecked the number of policies not checked for matching any secret, because there are too many policies and
 *     secrets
 */
@Json
public record LintAnswer(List<Finding> findings, long unchecked, @Nullable ErrorCode err) {

  /**
   * One finding.
   *
   * @param policy the policy's name
   * @param rule {@code unanchored}, {@code unescaped-dot}, {@code crosses-tenants}, {@code shadowed}, {@code unused},
   *     {@code operator-written}, {@code unknown-issuer} or {@code ineffective-exclusion}
   * @param text one sentence without a final period
   */
  @Json
  public record Finding(String policy,
      @JsonField(oneOf = {"unanchored", "unescaped-dot", "crosses-tenants", "shadowed", "unused",
          "operator-written", "unknown-issuer", "ineffective-exclusion"}) String rule,
      String text) {}
}
