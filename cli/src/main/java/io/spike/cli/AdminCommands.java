package io.spike.cli;

import io.spike.cli.bootstrap.Bootstrap;
import io.spike.cli.command.CommandTable;
import java.util.List;
import java.util.stream.Stream;

/** Finds the commands of the module {@code cli/admin}, which the launcher must run with the server libraries. */
public final class AdminCommands {

  private AdminCommands() {}

  /** Returns the first one or two words of each, such as {@code init} and {@code operator backup}. */
  public static List<String> prefixes() {
    return CommandTree.TOP_LEVEL.entries().entrySet().stream()
        .flatMap(top -> prefixes(top.getKey(), top.getValue())).toList();
  }

  private static Stream<String> prefixes(String name, CommandTable.Entry entry) {
    if (isAdmin(entry))
      return Stream.of(name);
    return entry instanceof CommandTable.Group group
        ? group.table().get().entries().entrySet().stream().filter(each -> containsAdmin(each.getValue()))
            .map(each -> name + " " + each.getKey())
        : Stream.empty();
  }

  private static boolean containsAdmin(CommandTable.Entry entry) {
    return isAdmin(entry) || (entry instanceof CommandTable.Group group
        && group.table().get().entries().values().stream().anyMatch(AdminCommands::containsAdmin));
  }

  /** A group counts if its own command does. */
  private static boolean isAdmin(CommandTable.Entry entry) {
    Object verb = switch (entry) {
      case CommandTable.Leaf leaf -> leaf.verb().get();
      case CommandTable.Group group -> group.table().get().find(List.of());
    };
    return verb != null
        && verb.getClass().getProtectionDomain().getCodeSource()
            .equals(Bootstrap.class.getProtectionDomain().getCodeSource());
  }
}
