package io.spike.dev;

import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Usage;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders the command tree as Markdown. */
final class CliReference {

  private static final String INTRODUCTION = """
      # CLI reference

      <!-- Generated from the command tree by CliReferenceTest; do not edit. -->

      `spike help <command>` prints the same information in a terminal. Flags and arguments can be given in any order, and a
      flag's value as `--flag value` or `--flag=value`. Put `--` before arguments that begin with a hyphen.

      ## Global flags

      Every command accepts `--help`. Commands that connect to a cluster list which of the other global flags they accept.
      """;
  private static final String HELP = "--help";
  private static final Set<String> GLOBAL = Set.of("--addr", "--context", "--timeout", "--request-id", HELP);

  private final StringBuilder page = new StringBuilder(INTRODUCTION);
  private final List<Flag> global;

  private CliReference(Command root) {
    global = Objects.requireNonNull(root.subcommand("status")).flags().stream()
        .filter(flag -> GLOBAL.contains(flag.names().getLast())).toList();
  }

  static String of(Command root) {
    CliReference reference = new CliReference(root);
    reference.flags(reference.global);
    reference.command(root, 0);
    return reference.page.toString();
  }

  private void command(Command command, int depth) {
    page.append('\n').repeat('#', Math.max(2, depth + 1)).append(' ').append(command.path()).append('\n');
    String[] help = String.join("\n", command.description()).split("\n+Examples?:\n", 2);
    String[] description = help[0].split("\n", 2);
    paragraph(escape(description[0]));
    paragraph("```text\n" + Usage.synopsis(command) + "\n```");
    command.aliases().forEach(alias -> paragraph("Alias: `" + alias + "`."));
    if (description.length > 1)
      paragraph(details(description[1].strip()));
    for (var section : command.sections().entrySet()) {
      paragraph("| " + (command.sections().size() == 1 ? "Command" : section.getKey()) + " | Description |\n|---|---|");
      for (Command child : section.getValue()) {
        row("[" + child.name() + "](#" + child.path().replace(' ', '-') + ")", child.summary());
      }
    }
    flags(command.flags().stream().filter(flag -> !global.contains(flag)).toList());
    String accepted = command.flags().stream().filter(global::contains).map(flag -> flag.names().getLast())
        .filter(name -> !name.equals(HELP)).collect(Collectors.joining("`, `"));
    if (!accepted.isEmpty())
      paragraph("[Global flags](#global-flags): `" + accepted + "`.");
    if (help.length > 1)
      paragraph("Examples:\n\n```sh\n" + help[1].stripIndent() + "\n```");
    command.subcommands().forEach(child -> command(child, depth + 1));
  }

  /** Text that is aligned with spaces keeps its layout. */
  private static String details(String text) {
    return text.contains("  ") ? "```text\n" + text + "\n```" : escape(text);
  }

  private void flags(List<Flag> flags) {
    if (!flags.isEmpty())
      paragraph("| Flag | Description |\n|---|---|");
    for (Flag flag : flags) {
      row("`" + String.join(", ", flag.names()) + (flag.label() == null ? "" : " " + flag.label()) + "`", flag.help());
    }
  }

  private void row(String name, String description) {
    page.append("| ").append(name.replace("|", "\\|")).append(" | ")
        .append(escape(description).replace("|", "\\|").replace('\n', ' ')).append(" |\n");
  }

  private void paragraph(String text) {
    page.append('\n').append(text).append('\n');
  }

  /** Help is plain text. An underscore inside a word has no meaning in Markdown. */
  private static String escape(String text) {
    return text.replaceAll("(?m)[\\\\`*<\\[~]|(?<![A-Za-z0-9])_|^[#>]|^[-+](?= )", "\\\\$0");
  }
}
