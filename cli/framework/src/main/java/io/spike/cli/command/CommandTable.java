package io.spike.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commands and subgroups of one command group, created on demand. Register them with lambdas: a method reference
 * loads its class as soon as the table is built, which slows the start of every other command in the group.
 */
public final class CommandTable {

  public sealed interface Entry {}

  public record Leaf(Supplier<Verb> verb) implements Entry {}

  public record Group(Supplier<CommandTable> table) implements Entry {}

  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private @Nullable Supplier<Verb> own;
  private List<String> everyday = List.of();

  /** Registers what runs if no subcommand is named. Its help and flags become the group's. */
  public CommandTable withOwnCommand(Supplier<Verb> verb) {
    own = verb;
    return this;
  }

  public CommandTable add(String name, Supplier<Verb> verb) {
    return put(name, new Leaf(verb));
  }

  /** Registers a subgroup; its summary is in {@code CommandTree}. */
  public CommandTable group(String name, Supplier<CommandTable> group) {
    return put(name, new Group(group));
  }

  /** Help lists these commands first, in this order, and the others under "Advanced". */
  public CommandTable withEveryday(String... names) {
    everyday = List.of(names);
    return this;
  }

  /** Empty if help has one list. */
  public List<String> everyday() {
    return everyday;
  }

  private CommandTable put(String name, Entry entry) {
    if (entries.putIfAbsent(name, entry) != null)
      throw new IllegalArgumentException("command '" + name + "' is registered twice");
    return this;
  }

  public Map<String, Entry> entries() {
    return entries;
  }

  /** Creates the command that the leading words name; returns null if there is none. */
  public @Nullable Verb find(List<String> words) {
    if (words.isEmpty())
      return own == null ? null : own.get();
    Entry entry = entries.get(words.getFirst());
    if (entry instanceof Group group)
      return group.table.get().find(words.subList(1, words.size()));
    return entry instanceof Leaf leaf ? leaf.verb.get() : null;
  }
}
