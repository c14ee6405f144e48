package io.spike.cli.line;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A flag of a command.
 *
 * @param names with their hyphens, the long one last
 * @param label the value's placeholder in help; null for a boolean flag
 * @param choices values for completion
 * @param defaultValue the default; null for none
 * @param mayBeEmpty whether an empty value is valid; otherwise it is rejected as a likely unset shell variable
 * @param description one line
 * @param repetition how repeated occurrences are handled
 * @param aliases Go SPIKE's spellings, which help lists but messages and completion do not suggest
 */
public record Flag(List<String> names, @Nullable String label, List<String> choices, @Nullable String defaultValue,
    boolean mayBeEmpty, String description, Repetition repetition, List<String> aliases) {

  /** How repeated occurrences of a flag are handled. */
  public enum Repetition {
    /** It has one value; two different ones are an error. */
    SINGLE,
    /** Each occurrence adds a value. */
    EACH,
    /** Each occurrence adds to one comma-separated list. */
    LIST
  }

  public Flag {
    names = List.copyOf(names);
    choices = List.copyOf(choices);
    aliases = List.copyOf(aliases);
  }

  public Flag(List<String> names, @Nullable String label, List<String> choices, @Nullable String defaultValue,
      boolean mayBeEmpty, String description) {
    this(names, label, choices, defaultValue, mayBeEmpty, description, Repetition.SINGLE, List.of());
  }

  /** Creates a boolean flag. */
  public static Flag toggle(String description, String... names) {
    return new Flag(List.of(names), null, List.of(), null, false, description);
  }

  public static Flag value(String label, String description, String... names) {
    return new Flag(List.of(names), label, List.of(), null, false, description);
  }

  /** A copy with these completion values; other values are not rejected here. */
  public Flag withChoices(String... values) {
    return new Flag(names, label, List.of(values), defaultValue, mayBeEmpty, description, repetition, aliases);
  }

  public Flag withDefault(Object value) {
    return new Flag(names, label, choices, value.toString(), mayBeEmpty, description, repetition, aliases);
  }

  public Flag allowingEmpty() {
    return new Flag(names, label, choices, defaultValue, true, description, repetition, aliases);
  }

  /** The same flag, but each occurrence adds a value; read it with {@link ParsedArguments#values}. */
  public Flag repeatable() {
    return new Flag(names, label, choices, defaultValue, mayBeEmpty, description, Repetition.EACH, aliases);
  }

  /** The same flag, but {@code -v 1 -v 2} means {@code -v 1,2}. */
  public Flag commaSeparated() {
    return new Flag(names, label, choices, defaultValue, mayBeEmpty, description, Repetition.LIST, aliases);
  }

  public Flag withAlias(String... goNames) {
    return new Flag(names, label, choices, defaultValue, mayBeEmpty, description, repetition, List.of(goNames));
  }

  public List<String> namesAndAliases() {
    return Stream.concat(names.stream(), aliases.stream()).toList();
  }

  public String help() {
    return description + (defaultValue == null ? "" : " (default: " + defaultValue + ")")
        + (aliases.isEmpty() ? "" : " (alias: " + String.join(", ", aliases) + ")");
  }

  /** The name used in messages. */
  String name() {
    return names.getLast();
  }
}
