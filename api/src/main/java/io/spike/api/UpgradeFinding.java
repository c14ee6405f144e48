package io.spike.api;

/**
 * Something to review during an upgrade.
 *
 * @param rule the check that found it, such as {@code policy-outside-scope}; {@code not-checked} if checks could not run
 * @param tenant empty for the system tenant and for nodes
 * @param name the policy, issuer or node; empty for a whole tenant
 * @param text the cause and the next step
 * @param advisory whether it can wait until after the finalization, because the upgrade does not make it worse
 */
@Json
public record UpgradeFinding(String rule, String tenant, String name, String text, @OmitEmpty boolean advisory) {

  public static final String NOT_CHECKED = "not-checked";

  /** A finding that stops the finalization. */
  public UpgradeFinding(String rule, String tenant, String name, String text) {
    this(rule, tenant, name, text, false);
  }
}
