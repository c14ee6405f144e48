package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Likely mistakes in policies.
 *
 * @param findings grouped by policy, in policy order
 * @param unchecked the number of policies not checked for matching any secret, because there are too many policies and
 *     secrets; for all tenants, the number of policies in sealed ones
 */
@Json
public record LintAnswer(List<Finding> findings, long unchecked, @Nullable ErrorCode err) {

  /**
   * One finding.
   *
   * @param policy the policy's name
   * @param rule {@code unanchored}, {@code unescaped-dot}, {@code crosses-tenants}, {@code shadowed}, {@code unused},
   *     {@code operator-written}, {@code unknown-issuer}, {@code ineffective-exclusion}, {@code glob},
   *     {@code no-boundary} or {@code untrusted-domain}
   * @param text one sentence without a final period
   * @param advice if the policy probably does not grant what its author meant, an example and the grant to use instead; otherwise empty
   */
  @Json
  public record Finding(String policy,
      @JsonField(oneOf = {
          "unanchored", "unescaped-dot", "crosses-tenants", "shadowed", "unused",
          "operator-written", "unknown-issuer", "ineffective-exclusion", "glob", "no-boundary",
          "untrusted-domain"}) String rule,
      String text, @OmitEmpty String advice) {

    /** A finding without advice. */
    public Finding(String policy, String rule, String text) {
      this(policy, rule, text, "");
    }

    /** The text, followed by any advice. */
    public String fullText() {
      return advice.isEmpty() ? text : text + "; " + advice;
    }
  }
}
