package io.spike.nexus.rewrite;

import java.util.List;
import java.util.Optional;

/**
 * Leads from a text to one of its values by name, so it still applies after other values have changed.
 *
 * @param textName the name of the text
 * @param occurrence the number of earlier values with that path
 */
record Step(Syntax syntax, String textName, List<String> path, int occurrence) {

  static Step to(Scalar target, List<Scalar> all, Syntax syntax, String textName) {
    return new Step(syntax, textName, target.path,
        (int) all.stream().filter(each -> each.from < target.from && each.path.equals(target.path)).count());
  }

  List<Scalar> parse(String text) {
    return syntax.parse(textName, text);
  }

  Optional<Scalar> find(List<Scalar> all) {
    return all.stream().filter(each -> each.path.equals(path)).skip(occurrence).findFirst();
  }
}
