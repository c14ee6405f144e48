package io.spike.cli;

import io.spike.cli.line.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Go SPIKE's names for two commands. */
final class CommandAliases {

  private record Alias(List<String> words, List<String> target) {

    Alias(String path, String target) {
      this(List.of(path.split(" ")), List.of(target.split(" ")));
    }
  }

  private static final List<Alias> ALL = List.of(
      new Alias("operator recover", "operator shards export"),
      new Alias("operator restore", "operator shards submit"));

  private CommandAliases() {}

  /** Returns the command's current path if the arguments begin with an alias, and otherwise the arguments. */
  static List<String> resolve(List<String> arguments) {
    for (Alias alias : ALL) {
      if (arguments.size() >= alias.words.size() && arguments.subList(0, alias.words.size()).equals(alias.words))
        return alias.target;
    }
    return arguments;
  }

  /** Adds the aliases of the commands in this tree, which may be partial. */
  static Command addTo(Command root) {
    for (Alias alias : ALL) {
      Command group = find(root, alias.words.subList(0, alias.words.size() - 1));
      Command target = find(root, alias.target);
      if (group != null && target != null)
        group.withAlias(alias.words.getLast(), target);
    }
    return root;
  }

  private static @Nullable Command find(Command root, List<String> path) {
    Command command = root;
    for (String word : path) {
      command = command.subcommand(word);
      if (command == null)
        return null;
    }
    return command;
  }
}
