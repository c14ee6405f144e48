package io.spike.dev;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The values of {@code spike dev --set}. A name of the form {@code NODE:NAME} applies to one node, and takes precedence there. */
record NodeVariables(Map<String, String> byName) {

  NodeVariables {
    byName = Map.copyOf(byName);
  }

  Map<String, String> of(String node) {
    Map<String, String> variables = new TreeMap<>();
    String prefix = node + ":";
    byName.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        variables.put(name.substring(prefix.length()), value);
      } else if (!name.contains(":")) {
        variables.putIfAbsent(name, value);
      }
    });
    return variables;
  }

  /** Throws if a variable is for a node that is not among {@code nodes}. */
  void requireNodes(List<String> nodes) throws DevException {
    for (String name : byName.keySet()) {
      int colon = name.indexOf(':');
      if (colon >= 0 && (!nodes.contains(name.substring(0, colon)) || name.endsWith(":"))) {
        throw new DevException(
            "--set " + name + " is not of the form NODE:NAME; the nodes are " + String.join(", ", nodes));
      }
    }
  }
}
