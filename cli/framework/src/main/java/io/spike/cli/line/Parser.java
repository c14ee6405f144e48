package io.spike.cli.line;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a command line: {@code --flag value}, {@code --flag=value}, {@code -f value}, {@code -fvalue}, flags and arguments
 * in any order, {@code --} before arguments that begin with a hyphen. For one use.
 */
public final class Parser {

  private final Map<Flag, List<String>> values = new LinkedHashMap<>();
  private final List<String> arguments = new ArrayList<>();
  private Command command;

  private Parser(Command root) {
    this.command = root;
  }

  /** Errors name the invalid word, but never a value. */
  public static ParsedArguments parse(Command root, String[] words) throws CommandException {
    return new Parser(root).parse(words);
  }

  /** The error for an unknown command, which is the first of {@code words}. */
  public static CommandException unknownCommand(List<String> words, Command group) {
    String word = words.getFirst();
    List<String> suggestions = RemovedNames.findCommand(group, word).or(() -> VaultHabits.findCommand(group, words))
        .map(List::of).orElseGet(() -> Suggestions.forWord(word, group));
    return CommandException.usage("unknown command \"" + word + "\" for \"" + group.path() + "\"; "
        + (suggestions.isEmpty() ? helpHint(group) : "did you mean '" + String.join("' or '", suggestions) + "'?"));
  }

  private ParsedArguments parse(String[] words) throws CommandException {
    boolean flagsEnded = false;
    int beforeDashes = 0;
    for (int i = 0; i < words.length; i++) {
      String word = words[i];
      if (flagsEnded || !word.startsWith("-") || word.equals("-")) {
        parseArgument(Arrays.asList(words).subList(i, words.length));
      } else if (word.equals("--")) {
        flagsEnded = true;
        beforeDashes = arguments.size();
      } else {
        String next = i + 1 < words.length ? words[i + 1] : null;
        if (parseFlag(word, next))
          i++;
      }
    }
    return new ParsedArguments(command, values, arguments, flagsEnded ? arguments.size() - beforeDashes : 0);
  }

  private void parseArgument(List<String> remaining) throws CommandException {
    String word = remaining.getFirst();
    if (!command.subcommands().isEmpty()) {
      Command next = command.subcommand(word);
      if (next == null)
        throw unknownCommand(remaining, command);
      for (Flag flag : values.keySet()) {
        if (!next.flags().contains(flag))
          throw CommandException.usage("flag '" + flag.name() + "' has no effect on '" + next.path() + "'; remove it.");
      }
      command = next;
    } else if (command.synopsis().isEmpty()) {
      throw CommandException.usage("unexpected argument '" + word + "' for '" + command.path() + "'.");
    } else {
      arguments.add(word);
    }
  }

  /** Whether {@code next} was the flag's value. */
  private boolean parseFlag(String word, @org.jspecify.annotations.Nullable String next) throws CommandException {
    int nameEnd = word.startsWith("--") ? word.indexOf('=') : Math.min(2, word.length());
    String name = nameEnd < 0 ? word : word.substring(0, nameEnd);
    Flag flag = command.flag(name);
    if (flag == null || (name.length() == 2 && word.length() > 2 && VaultHabits.canBeLongFlag(flag)))
      rejectWithAdvice(word.split("=", 2)[0]);
    if (flag == null)
      throw CommandException.usage("unknown flag '" + name + "' for '" + command.path() + "'; " + helpHint(command));
    boolean attached = nameEnd >= 0 && nameEnd < word.length();
    if (flag.label() == null) {
      if (attached)
        throw CommandException.usage("flag '" + flag.name() + "' of '" + command.path() + "' takes no value.");
      values.put(flag, List.of());
      return false;
    }
    if (!attached && next == null) {
      throw CommandException.usage("flag '" + flag.name() + "' of '" + command.path() + "' requires a value.");
    }
    String value = attached ? word.substring(word.startsWith("--") ? nameEnd + 1 : nameEnd) : String.valueOf(next);
    if (value.isEmpty() && !flag.mayBeEmpty())
      throw CommandException.usage(
          "flag '" + flag.name() + "' of '" + command.path() + "' has an empty value; is a shell variable unset?");
    add(flag, value);
    return !attached;
  }

  private void rejectWithAdvice(String name) throws CommandException {
    Optional<String> advice = RemovedNames.findFlagAdvice(command, name)
        .or(() -> VaultHabits.findFlagAdvice(command, name));
    if (advice.isPresent())
      throw CommandException.usage("unknown flag '" + name + "' for '" + command.path() + "'; " + advice.get());
  }

  private void add(Flag flag, String value) throws CommandException {
    List<String> given = values.computeIfAbsent(flag, _ -> new ArrayList<>());
    if (given.isEmpty() || flag.repetition() == Flag.Repetition.EACH) {
      given.add(value);
    } else if (flag.repetition() == Flag.Repetition.LIST) {
      given.set(0, given.getFirst() + "," + value);
    } else if (!given.getFirst().equals(value)) {
      throw CommandException.usage("flag '" + flag.name() + "' of '" + command.path()
          + "' is given more than once with different values; give it once.");
    }
  }

  private static String helpHint(Command group) {
    if (!group.isSpikeCommand())
      return "run '" + group.path() + " --help' for usage.";
    String path = group.relativePath();
    return "run 'spike help" + (path.isEmpty() ? "" : " " + path) + "' for usage.";
  }
}
