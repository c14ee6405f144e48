package io.spike.dev;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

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

  /** Throws if a variable is for a node that a cluster of {@code count} nodes does not have. */
  void requireNodes(int count) throws DevException {
    List<String> nodes = IntStream.rangeClosed(1, count).mapToObj(Layout::nodeName).toList();
    for (String name : byName.keySet()) {
      int colon = name.indexOf(':');
      if (colon >= 0 && !nodes.contains(name.substring(0, colon))) {
        throw new DevException("--set " + name + " names an unknown node; use " + String.join(", ", nodes));
      }
      if (name.endsWith(":")) {
        throw new DevException("--set " + name + " has no variable name; use NODE:NAME=VALUE");
      }
    }
  }
}
