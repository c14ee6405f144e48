package io.spike.api;

/**
 * Something to review during an upgrade.
 *
 * @param rule the check that found it, such as {@code policy-outside-scope}; {@code not-checked} if checks could not run
 * @param tenant empty for the system tenant and for nodes
 * @param name the policy, issuer, secret or node; empty for a whole tenant
 * @param text the cause and the next step; can have several lines
 * @param holds whether it is an unsafe system setting, which keeps the feature level from rising
 */
@Json
public record UpgradeFinding(String rule, String tenant, String name, String text, @OmitEmpty boolean holds) {

  public static final String NOT_CHECKED = "not-checked";

  /** An unsafe setting. A tenant's holds nothing, because one tenant must not keep fixes from the others. */
  public UpgradeFinding(String rule, String tenant, String name, String text) {
    this(rule, tenant, name, text, tenant.isEmpty());
  }

  /** Something that the upgrade repairs, or that holding the level would not make safer. */
  public static UpgradeFinding withoutHold(String rule, String tenant, String name, String text) {
    return new UpgradeFinding(rule, tenant, name, text, false);
  }
}
