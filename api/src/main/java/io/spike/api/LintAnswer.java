package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What about policies is probably not meant.
 *
 * @param findings by policy, in the order of the policies
 * @param unchecked of how many policies it was not found out whether they match any secret, since there are too many of both
 */
@Json
public record LintAnswer(List<Finding> findings, long unchecked, @Nullable ErrorCode err) {

  /**
   * One remark.
   *
   * @param policy its name
   * @param rule {@code unanchored}, {@code unescaped-dot}, {@code crosses-tenants}, {@code shadowed}, {@code unused} or
   *     {@code operator-written}
   * @param text one sentence without a full stop
   */
  @Json
  public record Finding(String policy,
      @JsonField(oneOf = {"unanchored", "unescaped-dot", "crosses-tenants", "shadowed", "unused",
          "operator-written"}) String rule,
      String text) {}
}
