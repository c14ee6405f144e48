package io.spike.cli.secret;

import io.spike.api.SecretDetails;
import io.spike.cli.command.Console;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The keys that a secret loses when a new version replaces all of its values. */
final class DroppedKeys {

  private DroppedKeys() {}

  static List<String> between(Collection<String> before, Collection<String> after) {
    Set<String> kept = Set.copyOf(after);
    return before.stream().filter(key -> !kept.contains(key)).toList();
  }

  /** Empty also if the caller may not read the secret. */
  static List<String> currentKeys(SecretDetails details) {
    return details.versions().stream().filter(version -> version.number() == details.currentVersion())
        .flatMap(version -> version.keys().stream()).toList();
  }

  /** @param version names the new version, such as "version 3" */
  static void warn(Console console, String version, List<String> keys, String advice) {
    if (!keys.isEmpty())
      console.notice(
          version + " drops these keys of the previous version: " + String.join(", ", keys) + " (" + advice + ")");
  }
}
