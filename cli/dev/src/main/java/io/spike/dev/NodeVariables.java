package io.spike.dev;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Extra environment variables for the nodes of a development cluster, from {@code spike dev --set}. A name of the form
 * {@code NODE:NAME} applies to one node, and takes precedence there.
 */
record NodeVariables(Map<String, String> byName) {

  private static final String CONSOLE_PREFIX = "SPIKE_NEXUS_CONSOLE_";
  private static final Pattern PORT_VARIABLE = Pattern.compile("SPIKE_NEXUS_(TLS|HEALTH|VAULT)_PORT");
  private static final Pattern FIXED_PORT = Pattern.compile("(.*:)?0*[1-9]\\d*");

  NodeVariables {
    byName = Map.copyOf(byName);
  }

  /**
   * @param servesConsole whether the console variables that name no node apply; a node without the Vault-compatible
   *     port rejects them
   */
  Map<String, String> forNode(String node, boolean servesConsole) {
    Map<String, String> variables = new TreeMap<>();
    String prefix = node + ":";
    byName.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        variables.put(name.substring(prefix.length()), value);
      } else if (!name.contains(":") && (servesConsole || !name.startsWith(CONSOLE_PREFIX))) {
        variables.putIfAbsent(name, value);
      }
    });
    return variables;
  }

  /** Throws if a variable is for a node that a cluster of {@code count} nodes does not have, or gives two nodes one port. */
  void validateForNodeCount(int count) throws DevException {
    List<String> nodes = IntStream.rangeClosed(1, count).mapToObj(ClusterLayout::nodeName).toList();
    for (String name : byName.keySet()) {
      int colon = name.indexOf(':');
      if (colon >= 0 && !nodes.contains(name.substring(0, colon))) {
        throw new DevException("--set " + name + " names an unknown node; use " + String.join(", ", nodes));
      }
      if (name.endsWith(":")) {
        throw new DevException("--set " + name + " has no variable name; use NODE:NAME=VALUE");
      }
      if (PORT_VARIABLE.matcher(name).matches() && FIXED_PORT.matcher(byName.getOrDefault(name, "")).matches()
          && nodes.stream().filter(node -> !byName.containsKey(node + ":" + name)).count() > 1) {
        throw new DevException(
            "--set " + name + " gives several nodes the same port; name one node, as in nexus-2:" + name);
      }
    }
  }
}
