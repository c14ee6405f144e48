package io.spike.cli.process;

import io.spike.api.config.ForeignAgents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Undoes the {@code spike} launcher script's changes to the environment, so that child processes get the caller's
 * original one.
 */
public final class CallersEnvironment {

  /** Prefix of the variables in which the launcher saves the caller's original values. */
  private static final String SAVED_VALUE_PREFIX = "SPIKE_CALLERS_";

  private CallersEnvironment() {}

  /** Restores the caller's original variables in {@code environment}. */
  public static void restore(Map<String, String> environment) {
    List<String> names = new ArrayList<>(ForeignAgents.VARIABLES);
    names.add("LC_ALL");
    for (String name : names) {
      String value = environment.remove(SAVED_VALUE_PREFIX + name);
      if (value != null && value.isEmpty()) {
        environment.remove(name);
      } else if (value != null) {
        environment.put(name, value);
      }
    }
  }
}
