package io.spike.api;

/**
 * Something to review before an upgrade is finalized.
 *
 * @param rule the check that found it, such as {@code policy-outside-scope}; {@code not-checked} if checks could not run
 * @param tenant empty for the system tenant and for nodes
 * @param name the policy, issuer or node; empty for a whole tenant
 * @param text the cause and the next step
 */
@Json
public record UpgradeFinding(String rule, String tenant, String name, String text) {

  public static final String NOT_CHECKED = "not-checked";
}
