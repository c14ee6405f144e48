package io.spike.cli.line;

import io.spike.api.platform.Utf8Text;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed command line.
 *
 * @param command the innermost command
 * @param values of each flag, in order; empty for a boolean flag
 * @param argumentsAfterDashes how many of the arguments follow {@code --}
 */
public record ParsedArguments(Command command, Map<Flag, List<String>> values, List<String> arguments,
    int argumentsAfterDashes) {

  public boolean has(String name) {
    Flag flag = command.flag(name);
    return flag != null && values.containsKey(flag);
  }

  /** The value of the flag; {@code defaultValue} when it was not given and has no default. */
  public String value(String name, String defaultValue) {
    Flag flag = command.flag(name);
    if (flag != null && flag.repetition() == Flag.Repetition.EACH)
      throw new IllegalStateException(name + " is repeatable, so all its values must be read");
    List<String> all = values(name);
    return all.isEmpty() ? defaultValue : all.getLast();
  }

  /** All values of the flag, or its default if it was not given. */
  public List<String> values(String name) {
    Flag flag = command.flag(name);
    if (flag == null)
      return List.of();
    String fallback = flag.defaultValue();
    return values.getOrDefault(flag, fallback == null ? List.of() : List.of(fallback));
  }

  /** The {@code NAME=VALUE} pairs of a repeatable flag, sorted by name; throws if a name has two different values. */
  public SortedMap<String, String> pairs(String name) throws CommandException {
    SortedMap<String, String> pairs = new TreeMap<>();
    for (String pair : values(name)) {
      int equals = pair.indexOf('=');
      if (equals < 1)
        throw CommandException.usage(name + " takes NAME=VALUE.");
      String key = pair.substring(0, equals);
      String value = pair.substring(equals + 1);
      String earlier = pairs.put(key, value);
      if (earlier != null && !earlier.equals(value))
        throw CommandException.usage(name + " sets '" + key + "' more than once with different values; set it once.");
    }
    return pairs;
  }

  /** Throws if {@code flag} is given together with one of {@code others}. */
  public void rejectTogether(String flag, String... others) throws CommandException {
    for (String other : others) {
      if (has(flag) && has(other))
        throw CommandException.usage(flag + " cannot be used with " + other + ".");
    }
  }

  /** Throws if one of {@code dependents} is given without {@code flag}, where it would have no effect. */
  public void rejectDependentsWithout(String flag, String... dependents) throws CommandException {
    for (String dependent : dependents) {
      if (has(dependent) && !has(flag))
        throw CommandException.usage(dependent + " requires " + flag + ".");
    }
  }

  /** The file that the flag names; null when it was not given. */
  public @Nullable Path file(String name) {
    return has(name) ? Path.of(value(name, "")) : null;
  }

  /** The flag's value, or the contents of the file for {@code @FILE}, stripped; empty if not given. */
  public String textOrFile(String name, Path directory) throws CommandException {
    String value = value(name, "");
    if (!value.startsWith("@"))
      return value.strip();
    try {
      return Utf8Text.read(directory.resolve(value.substring(1))).strip();
    } catch (IOException | InvalidPathException e) {
      throw CommandException
          .usage(name + ": the file '" + value.substring(1) + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  /** All values of the flag, split at commas. */
  public List<String> list(String name) {
    return values(name).stream().flatMap(value -> Stream.of(value.split(","))).toList();
  }

  /** The value of the flag as a whole number; the flag was given or has a default. */
  public int number(String name) throws CommandException {
    return number(name, value(name, ""), Integer::valueOf, "whole number");
  }

  public List<Integer> numbers(String name) throws CommandException {
    List<Integer> numbers = new ArrayList<>();
    for (String element : list(name)) {
      numbers.add(number(name, element, Integer::valueOf, "whole number"));
    }
    return numbers;
  }

  /** The value of the flag as a number; the flag was given or has a default. */
  public double decimal(String name) throws CommandException {
    return number(name, value(name, ""), Double::valueOf, "number");
  }

  private static <N> N number(String name, String text, Function<String, N> parser, String expected)
      throws CommandException {
    try {
      return parser.apply(text);
    } catch (NumberFormatException _) {
      throw CommandException.usage(name + " must be a " + expected + ", not '" + text + "'.");
    }
  }

  /** The arguments; throws when there are fewer than {@code min} or more than {@code max}. */
  public List<String> arguments(int min, int max) throws CommandException {
    if (arguments.size() >= min && arguments.size() <= max)
      return arguments;
    throw CommandException
        .usage("'" + command.path() + "' expects " + command.synopsis() + ", but got " + arguments.size()
            + (arguments.size() == 1 ? " argument." : " arguments."));
  }
}
