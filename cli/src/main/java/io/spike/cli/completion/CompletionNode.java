package io.spike.cli.completion;

import java.util.ArrayList;
import java.util.List;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;

/**
 * The completions after one command.
 *
 * @param path the preceding words, without {@code spike}; empty at the top level
 * @param words subcommands or argument choices
 */
record CompletionNode(String path, List<Word> words, List<Flag> flags) {

  /** A completion and its description. */
  record Word(String text, String summary) {}

  /** All nodes of a tree, parents first. */
  static List<CompletionNode> of(Command top) {
    List<CompletionNode> nodes = new ArrayList<>();
    collect(top, nodes);
    return nodes;
  }

  /** The single-quoted path of every node below the top level. */
  static List<String> quotedPaths(List<CompletionNode> nodes) {
    return nodes.stream().filter(node -> !node.path.isEmpty()).map(node -> "'" + node.path + "'").toList();
  }

  List<String> wordTexts() {
    return words.stream().map(Word::text).toList();
  }

  /** All names of all flags, separated by spaces. */
  String flagNames() {
    return String.join(" ", flags.stream().flatMap(flag -> flag.names().stream()).toList());
  }

  private static void collect(Command command, List<CompletionNode> nodes) {
    List<Word> words = new ArrayList<>();
    for (Command next : command.subcommands()) {
      words.add(new Word(next.name(), next.summary()));
    }
    if (command.synopsis().matches("[a-z]+(\\|[a-z]+)+")) {
      for (String choice : command.synopsis().split("\\|")) {
        words.add(new Word(choice, ""));
      }
    }
    nodes.add(new CompletionNode(command.relativePath(), words, command.flags()));
    // An alias is not offered, but its flags are completed.
    command.subcommandAliases().forEach((word, target) -> nodes
        .add(new CompletionNode(command.relativePath() + " " + word, List.of(), target.flags())));
    for (Command next : command.subcommands()) {
      collect(next, nodes);
    }
  }
}
