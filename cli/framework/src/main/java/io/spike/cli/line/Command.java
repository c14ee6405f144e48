package io.spike.cli.line;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The declaration of a command or of a group of them; built once, by one thread. */
public final class Command {

  private final String name;
  private final String synopsis;
  private final List<String> description;
  private final List<Flag> flags = new ArrayList<>();
  private final Map<String, Command> subcommands = new LinkedHashMap<>();
  private final Map<String, Command> subcommandAliases = new LinkedHashMap<>();
  private final List<String> aliases = new ArrayList<>();
  private final Map<String, List<Command>> sections = new LinkedHashMap<>();
  private @Nullable Command parent;

  private Command(String name, String synopsis, List<String> description) {
    this.name = name;
    this.synopsis = synopsis;
    this.description = description;
  }

  /**
   * Creates a command with no flags or subcommands.
   *
   * @param name its last word
   * @param synopsis its arguments, such as {@code <path> [key]}, or {@code a|b} for a choice; empty for none
   * @param description the help text, one or more lines per element; the first line is the summary
   */
  public static Command named(String name, String synopsis, String... description) {
    return new Command(name, synopsis, List.of(description));
  }

  public Command with(Flag flag) {
    flags.add(flag);
    return this;
  }

  public Command with(Command command) {
    subcommands.put(command.name, command);
    command.parent = this;
    return this;
  }

  /** Makes {@code word} in this group run {@code target}. Both commands must already be in the tree. */
  public Command withAlias(String word, Command target) {
    subcommandAliases.put(word, target);
    target.aliases.add(path() + " " + word);
    return this;
  }

  /** Lists these subcommands, which must already be added, under their own heading in help. */
  public Command withSection(String title, String... names) {
    sections.put(title, Stream.of(names).map(word -> Objects.requireNonNull(subcommands.get(word), word)).toList());
    return this;
  }

  /** The subcommands by heading. In a group with sections, those in none come last, under "Advanced". */
  public Map<String, List<Command>> sections() {
    Map<String, List<Command>> all = new LinkedHashMap<>(sections);
    List<Command> others = new ArrayList<>(subcommands.values());
    sections.values().forEach(others::removeAll);
    if (!others.isEmpty())
      all.put(sections.isEmpty() ? "Commands" : "Advanced", others);
    return all;
  }

  /** The other paths that run this command, including {@code spike}. */
  public List<String> aliases() {
    return Collections.unmodifiableList(aliases);
  }

  /** The commands that this group's aliases run, by alias. */
  public Map<String, Command> subcommandAliases() {
    return Collections.unmodifiableMap(subcommandAliases);
  }

  /** The last word of the path. */
  public String name() {
    return name;
  }

  /** The full command, including {@code spike}. */
  public String path() {
    return parent == null ? name : parent.path() + " " + name;
  }

  Command root() {
    return parent == null ? this : parent.root();
  }

  /** Whether {@code spike help} covers this command; false for separate programs. */
  boolean isSpikeCommand() {
    return parent == null ? name.equals("spike") : parent.isSpikeCommand();
  }

  /** The path without {@code spike}; empty for the root. */
  public String relativePath() {
    String path = path();
    int space = path.indexOf(' ');
    return space < 0 ? "" : path.substring(space + 1);
  }

  /** Its arguments; empty for none. */
  public String synopsis() {
    return synopsis;
  }

  public List<String> description() {
    return description;
  }

  public String summary() {
    return description.isEmpty() ? "" : description.getFirst().lines().findFirst().orElse("");
  }

  /** Its flags in the order added. */
  public List<Flag> flags() {
    return Collections.unmodifiableList(flags);
  }

  /** The subcommands in the order added. */
  public Collection<Command> subcommands() {
    return Collections.unmodifiableCollection(subcommands.values());
  }

  /** The subcommand with this name or alias; null if there is none. */
  public @Nullable Command subcommand(String word) {
    return subcommands.getOrDefault(word, subcommandAliases.get(word));
  }

  @Nullable
  Flag flag(String flagName) {
    for (Flag flag : flags) {
      if (flag.names().contains(flagName) || flag.aliases().contains(flagName))
        return flag;
    }
    return null;
  }
}
