package io.spike.cli.line;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Suggests commands for an unknown word. */
final class Suggestions {

  private static final int MAX = 3;
  private static final int LETTERS_PER_EDIT = 3;

  private Suggestions() {}

  /** Paths of nested commands with that name, or else of sibling commands with a similar name. Empty for none. */
  static List<String> forWord(String word, Command group) {
    // A mistake in case means this group's command, not one of the same name further down.
    Command lowerCase = group.subcommand(word.toLowerCase(Locale.ROOT));
    if (lowerCase != null)
      return List.of(lowerCase.path());
    String name = word.toLowerCase(Locale.ROOT);
    List<String> same = descendants(group).filter(command -> command.name().equals(name)).map(Command::path).limit(MAX)
        .toList();
    return same.isEmpty()
        ? group.subcommands().stream()
            .filter(command -> editDistance(name, command.name()) <= name.length() / LETTERS_PER_EDIT)
            .map(Command::path).limit(MAX).toList()
        : same;
  }

  private static Stream<Command> descendants(Command group) {
    return group.subcommands().stream().flatMap(command -> Stream.concat(Stream.of(command), descendants(command)));
  }

  /** The edit distance: insertions, deletions, substitutions and adjacent swaps. */
  private static int editDistance(String word, String name) {
    int[][] distance = new int[word.length() + 1][name.length() + 1];
    for (int i = 0; i <= word.length(); i++) {
      for (int j = 0; j <= name.length(); j++) {
        if (i == 0 || j == 0) {
          distance[i][j] = i + j;
          continue;
        }
        int substitution = word.charAt(i - 1) == name.charAt(j - 1) ? 0 : 1;
        distance[i][j] = Math.min(distance[i - 1][j - 1] + substitution,
            1 + Math.min(distance[i - 1][j], distance[i][j - 1]));
        if (i > 1 && j > 1 && word.charAt(i - 1) == name.charAt(j - 2) && word.charAt(i - 2) == name.charAt(j - 1))
          distance[i][j] = Math.min(distance[i][j], distance[i - 2][j - 2] + 1);
      }
    }
    return distance[word.length()][name.length()];
  }
}
