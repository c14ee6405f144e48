package io.spike.cli.line;

import java.util.ArrayList;
import java.util.List;

/** The help of a command, from its declaration. */
public final class Usage {

  private static final int COLUMN = 24;
  /** Wrap width of descriptions, in characters; the last word may exceed it. */
  private static final int WIDTH = 110;

  private Usage() {}

  /** The help text, ending in a newline. */
  public static String of(Command command) {
    StringBuilder text = new StringBuilder();
    for (String line : command.description()) {
      text.append(line).append('\n');
    }
    text.append("\nUsage: ").append(synopsis(command)).append('\n');
    command.aliases().forEach(alias -> text.append("Alias: ").append(alias).append('\n'));
    command.sections().forEach((title, commands) -> section(text, title, commands(commands)));
    section(text, "Aliases", aliases(command));
    section(text, "Flags", flags(command));
    return text.toString();
  }

  /** Returns how the command is invoked, such as {@code spike secret get <path> [key] [flags]}. */
  public static String synopsis(Command command) {
    return command.path() + (command.synopsis().isEmpty() ? "" : " " + command.synopsis())
        + (command.subcommands().isEmpty() ? "" : " <command>") + (command.flags().isEmpty() ? "" : " [flags]");
  }

  private static List<String[]> aliases(Command group) {
    List<String[]> rows = new ArrayList<>();
    group.subcommandAliases()
        .forEach((word, target) -> rows.add(new String[]{word, "Same as '" + target.path() + "'."}));
    return rows;
  }

  private static List<String[]> commands(List<Command> commands) {
    List<String[]> rows = new ArrayList<>();
    for (Command command : commands) {
      rows.add(new String[]{command.name(), command.summary()});
    }
    return rows;
  }

  private static List<String[]> flags(Command command) {
    List<String[]> rows = new ArrayList<>();
    for (Flag flag : command.flags()) {
      String names = String.join(", ", flag.names());
      rows.add(new String[]{flag.label() == null ? names : names + " " + flag.label(), flag.help()});
    }
    return rows;
  }

  private static void section(StringBuilder text, String title, List<String[]> rows) {
    if (rows.isEmpty())
      return;
    text.append('\n').append(title).append(":\n");
    for (String[] row : rows) {
      text.append("  ").append(row[0]).repeat(' ', Math.max(1, COLUMN - row[0].length()))
          .append(row[1].replaceAll("(.{" + WIDTH + "}\\S*) ", "$1\n" + " ".repeat(COLUMN + 2))).append('\n');
    }
  }
}
