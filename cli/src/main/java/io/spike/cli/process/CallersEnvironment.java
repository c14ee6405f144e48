package io.spike.cli.process;

import java.util.HashMap;
import java.util.Map;

/**
 * Undoes the {@code spike} launcher script's changes to the environment, so that child processes get the caller's
 * original one.
 */
public final class CallersEnvironment {

  /**
   * Prefix of the variables in which the launcher saves the caller's values. Each is "=" and the value, or empty if the
   * caller did not have the variable.
   */
  private static final String SAVED_VALUE_PREFIX = "_SPIKE_CALLERS_";

  private CallersEnvironment() {}

  /** Restores the caller's original variables in {@code environment}. */
  public static void restore(Map<String, String> environment) {
    Map<String, String> saved = new HashMap<>(environment);
    saved.keySet().removeIf(name -> !name.startsWith(SAVED_VALUE_PREFIX));
    saved.keySet().forEach(environment::remove);
    saved.forEach((savedName, savedValue) -> {
      String name = savedName.substring(SAVED_VALUE_PREFIX.length());
      if (savedValue.isEmpty()) {
        environment.remove(name);
      } else if (!savedValue.substring(1).equals(environment.get(name))) {
        // An unchanged variable is left alone, because Java keeps its bytes even if it cannot decode them.
        environment.put(name, savedValue.substring(1));
      }
    });
  }
}
