package io.spike.cli.run;

import io.spike.api.text.Template;
import io.spike.cli.line.CommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * What a program gets from one snapshot.
 *
 * @param variables empty if there is no program
 * @param files their contents, by destination
 * @param warnings about variables that replace others
 */
record Delivery(Snapshot snapshot, Map<String, String> variables, Map<String, String> files, Set<String> warnings) {

  static Delivery render(Selection selection, Snapshot snapshot, boolean hasProgram, Map<String, String> inherited)
      throws CommandException {
    Variables variables = new Variables(selection, snapshot);
    Map<String, String> files = new LinkedHashMap<>();
    for (Map.Entry<String, Template> file : selection.files().entrySet()) {
      files.put(file.getKey(), variables.fill(file.getValue()));
    }
    return new Delivery(snapshot, hasProgram ? variables.forProgram(inherited) : Map.of(), files, variables.warnings());
  }

  @Override
  public String toString() {
    return "Delivery" + variables.keySet() + files.keySet();
  }
}
