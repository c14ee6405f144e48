package io.spike.api.config;

import io.spike.api.platform.Platform;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;

/**
 * Detects Java agents injected through the environment. Observability operators add them to pods, and they could read
 * the keys of a process. An agent on the command line itself is assumed to be intended.
 */
public final class ForeignAgents {

  /** The variables by which a JVM takes options that are not on its command line. */
  public static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS");
  /** The variable that allows such agents. */
  public static final String ALLOWED = "SPIKE_ALLOW_AGENTS";

  /** Options that load an agent or allow one to attach later. */
  private static final List<String> OPTIONS = List.of("-javaagent:", "-agentlib:", "-agentpath:", "-Xrun",
      "-Dcom.sun.management.", "-XX:-DisableAttachMechanism");

  private ForeignAgents() {}

  /** Throws if this JVM has such an agent and {@link #ALLOWED} is not {@code true}. Call it before loading keys. */
  public static void refuse(Map<String, String> environment) throws ConfigException {
    List<String> variables = VARIABLES.stream().filter(name -> !environment.getOrDefault(name, "").isBlank()).toList();
    if (variables.isEmpty() || environment.getOrDefault(ALLOWED, "").strip().equals("true")) {
      return;
    }
    String ownOptions = Platform.CURRENT.commandLine();
    // Ask the JVM, because the variables can also refer to option files.
    for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (OPTIONS.stream().anyMatch(option::startsWith) && !ownOptions.contains(option)) {
        throw new ConfigException(
            String.join(" or ", variables) + " loads an external agent into a process that holds keys ("
                + option.split("=", 2)[0] + "); remove the option, or set " + ALLOWED + "=true to allow it");
      }
    }
  }
}
