package io.spike.cli.importing;

import io.spike.api.access.EscapedIds;
import io.spike.cli.importing.acl.PathGlob;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The SPIFFE IDs of an imported role: a start, and then one escaped segment for each variable.
 *
 * @param examples of the start
 */
record RoleIds(String startPattern, List<String> examples, List<String> variables) {
  /** Stands for the values that no path or entity has. */
  static final String OTHER_VALUE = "any-other";

  static RoleIds of(String start, Collection<String> variables) {
    return new RoleIds(PathGlob.escapeRegex(start), List.of(start), List.copyOf(variables));
  }

  static String reference(String variable) {
    return "{{" + variable + "}}";
  }

  String pattern(Map<String, String> values, Set<String> captured, CapturedValues capturedValues) {
    return variables.stream().map(name -> {
      String value = values.get(name);
      if (value != null)
        return "/" + PathGlob.escapeRegex(EscapedIds.escape(value));
      return captured.contains(name) ? "/(?P<" + name + ">" + capturedValues.idPattern + ")" : "/[^/]+";
    }).collect(Collectors.joining("", "^" + startPattern, "$"));
  }

  List<String> idsWith(Map<String, String> values) {
    String rest = variables.stream().map(name -> "/" + EscapedIds.escape(values.getOrDefault(name, OTHER_VALUE)))
        .collect(Collectors.joining());
    return examples.stream().map(start -> start + rest).toList();
  }
}
