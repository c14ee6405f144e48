package io.spike.api.audit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the tenant that an audit record of the system tenant is about. Requests are recorded there while their own
 * tenant has no keys. Servers and verifiers must agree on this; see docs/reference/verify.md, section "Findings".
 */
public final class AuditTarget {

  private static final String NAME = "([a-z0-9][a-z0-9-]{0,62})";
  private static final Pattern IN_TENANT = Pattern.compile("tenants/" + NAME + "/");
  private static final Pattern SCOPE_RULE = Pattern.compile("scope tenants/" + NAME + "(?:/|\\z)");
  private static final Pattern WORKLOAD_ID = Pattern.compile("spiffe://[^/]*/tenant/" + NAME + "(?:/|\\z)");
  private static final Pattern SCOPED_ID = Pattern.compile(".*?/spike/pilot/scope/tenants/" + NAME + "(?:/|\\z)");

  private AuditTarget() {}

  /** The tenant that a denial's path names; empty for none. */
  public static String ofDenial(String path) {
    return match(IN_TENANT, path).orElse("");
  }

  /** The tenant that confines the caller, or whose cipher it used, or that the path names; empty for none. */
  public static String ofAccess(String actor, String login, String policy, String operation, String path) {
    boolean usesCipher = operation.equals("cipher encrypt") || operation.equals("cipher decrypt");
    return match(IN_TENANT, login).or(() -> match(SCOPE_RULE, policy))
        .or(() -> usesCipher ? match(WORKLOAD_ID, actor) : Optional.empty())
        .or(() -> usesCipher || policy.equals("any identity") ? match(SCOPED_ID, actor) : Optional.empty())
        .or(() -> match(IN_TENANT, path)).orElse("");
  }

  private static Optional<String> match(Pattern start, String text) {
    Matcher matcher = start.matcher(text);
    return matcher.lookingAt() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
