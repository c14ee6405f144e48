package io.spike.api.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the environment variables of the original Go SPIKE that have no effect in this implementation. They are
 * ignored, with one warning at server startup.
 */
public final class ForeignVariables {

  private static final String POOL_REASON = "connection pooling is managed automatically";
  private static final String KEEPER_RETRY_REASON = "bootstrap retries each Keeper until it times out (SPIKE_BOOTSTRAP_INIT_VERIFICATION_TIMEOUT)";
  private static final String MEMORY_REASON = "a failure to lock memory is always reported as a warning or an error";

  /** Maps names, or prefixes ending with an underscore, to why they have no effect. */
  private static final Map<String, String> REASONS = new TreeMap<>(Map.ofEntries(
      Map.entry("SPIKE_NEXUS_DB_", "there is no SQLite database"),
      Map.entry("SPIKE_NEXUS_PBKDF2_ITERATION_COUNT", "no key is derived from a password"),
      Map.entry("SPIKE_NEXUS_RECOVERY_MAX_INTERVAL", "the maximum interval between unseal attempts is fixed"),
      Map.entry("SPIKE_BOOTSTRAP_CONFIGMAP_NAME", "the cluster itself records whether it is initialized"),
      Map.entry("SPIKE_BOOTSTRAP_KEEPER_TIMEOUT", KEEPER_RETRY_REASON),
      Map.entry("SPIKE_BOOTSTRAP_KEEPER_MAX_RETRIES", KEEPER_RETRY_REASON),
      Map.entry("SPIKE_BOOTSTRAP_KEEPER_RETRY_", KEEPER_RETRY_REASON),
      Map.entry("SPIKE_PILOT_SHOW_MEMORY_WARNING", MEMORY_REASON),
      // The name used in Go SPIKE's documentation.
      Map.entry("SPIKE_SHOW_MEMORY_WARNING", MEMORY_REASON),
      Map.entry("SPIKE_BANNER_ENABLED", "there is no banner"),
      Map.entry("SPIKE_STACK_TRACES_ON_LOG_FATAL", "fatal errors are reported in one line"),
      Map.entry("SPIKE_HTTP_CLIENT_RESPONSE_HEADER_TIMEOUT", "requests fail over to the next node automatically"),
      Map.entry("SPIKE_HTTP_CLIENT_DIALER_", POOL_REASON),
      Map.entry("SPIKE_HTTP_CLIENT_TLS_HANDSHAKE_TIMEOUT", POOL_REASON),
      Map.entry("SPIKE_HTTP_CLIENT_EXPECT_CONTINUE_TIMEOUT", POOL_REASON),
      Map.entry("SPIKE_HTTP_CLIENT_IDLE_CONN_TIMEOUT", POOL_REASON), Map.entry("SPIKE_HTTP_CLIENT_MAX_", POOL_REASON),
      Map.entry("SPIKE_HTTP_SERVER_READ_HEADER_TIMEOUT", "there is an idle timeout, but no separate header timeout")));

  private ForeignVariables() {}

  /** All names, sorted; those that end with an underscore are prefixes. */
  public static List<String> names() {
    return List.copyOf(REASONS.keySet());
  }

  /** Whether {@code variable} is one of them. */
  public static boolean contains(String variable) {
    return reason(variable) != null;
  }

  /** One warning, without a final period, for each such variable that is set, sorted by name. */
  public static List<String> warnings(Map<String, String> environment) {
    List<String> warnings = new ArrayList<>();
    new TreeMap<>(environment).forEach((name, unused) -> {
      String reason = reason(name);
      if (reason != null) {
        warnings.add("ignoring variable " + name + ": " + reason);
      }
    });
    return warnings;
  }

  private static @Nullable String reason(String variable) {
    for (Map.Entry<String, String> each : REASONS.entrySet()) {
      String name = each.getKey();
      if (variable.equals(name) || name.endsWith("_") && variable.startsWith(name)) {
        return each.getValue();
      }
    }
    return null;
  }
}
