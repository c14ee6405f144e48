package io.spike.cli.run;

import io.spike.api.text.ShellWord;
import io.spike.api.text.Template;
import io.spike.api.text.Utf8;
import io.spike.cli.env.SecretEnvironment;
import io.spike.cli.env.VariableNames;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The variables of one snapshot, which are also the names that templates can use without a path. A variable is checked
 * only when it is used, so a secret that goes into files can have any keys. Not thread-safe.
 */
final class Variables {

  /** Linux's limit, including the name, '=' and NUL. */
  private static final int MAX_VARIABLE_BYTES = 128 * 1024;
  private static final int MAX_DEPTH = 10;
  /** Nested references could otherwise grow exponentially. */
  private static final int MAX_FILLED_CHARACTERS = 32 * 1024 * 1024;

  private sealed interface Source {}

  /**
   * @param replaced an earlier key with the same variable name
   * @param collides whether it was a mistake to replace that
   */
  private record Imported(KeyReference from, Selection.Import through, @Nullable Imported replaced, boolean collides)
      implements
        Source {}

  private record Assigned(Template template) implements Source {}

  /** @param isLocalOnly whether no secret or flag has that variable */
  private record Overridden(String value, boolean isLocalOnly) implements Source {}

  /**
   * A value with references.
   *
   * @param description errors name it instead of quoting what may be a password
   * @param prefix that of its secret, so that it finds its own keys
   * @param isStored whether it comes from a secret, whose writers must not reach the developer's own variables
   */
  private record Container(String description, String prefix, boolean isStored) {}

  private final Selection selection;
  private final Snapshot snapshot;
  private final SortedMap<String, Source> byName = new TreeMap<>();
  private final Map<String, String> resolved = new HashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private int depth;
  private long filledCharacters;

  Variables(Selection selection, Snapshot snapshot) {
    this.selection = selection;
    this.snapshot = snapshot;
    for (Selection.Import each : selection.imports()) {
      snapshot.values().forEach((path, values) -> {
        if (each.contains(path))
          values.keySet().forEach(key -> addImported(new KeyReference(path, key), each));
      });
    }
    selection.variables().forEach((name, template) -> byName.put(name, new Assigned(template)));
    selection.overrides().forEach(
        (key, value) -> byName.compute(overriddenName(key), (_, earlier) -> new Overridden(value, earlier == null)));
  }

  private void addImported(KeyReference from, Selection.Import through) {
    if (selection.moved().contains(from))
      return;
    String name = nameOf(through.prefix() + from.key());
    Imported earlier = (Imported) byName.get(name);
    // Only the order of the arguments expresses a precedence, and only between keys that are spelled alike.
    boolean collides = earlier != null && (earlier.collides || earlier.through.equals(through)
        || !(earlier.through.prefix() + earlier.from.key()).equals(through.prefix() + from.key()));
    byName.put(name, earlier != null && earlier.from.equals(from)
        ? new Imported(from, through, earlier.replaced, earlier.collides)
        : new Imported(from, through, earlier, collides));
  }

  /** The file can use the secret's spelling of a key, and can set other variables in any spelling. */
  private String overriddenName(String key) {
    return byName.containsKey(nameOf(key)) || !VariableNames.isValid(key) ? nameOf(key) : key;
  }

  private String nameOf(String key) {
    return selection.convertsNames() ? VariableNames.convert(key) : key;
  }

  /** @param inherited the variables that the program would get anyway */
  SortedMap<String, String> forProgram(Map<String, String> inherited) throws CommandException {
    SortedMap<String, String> all = new TreeMap<>();
    for (Map.Entry<String, Source> variable : byName.entrySet()) {
      String name = variable.getKey();
      String value = resolve(name);
      if (variable.getValue() instanceof Imported imported) {
        requireSafeName(name, imported.from);
        if (!value.equals(inherited.getOrDefault(name, value)))
          warnings.add(name + " from " + imported.from.path() + " replaces the inherited variable");
      } else if (!VariableNames.isValid(name)) {
        throw CommandException.usage(SelectionFlags.ENV_FILE + ": '" + name + "' is not a valid variable name.");
      }
      requireValidValue(name, variable.getValue(), value);
      all.put(name, value);
    }
    return all;
  }

  private static void requireSafeName(String name, KeyReference from) throws CommandException {
    if (!VariableNames.isValid(name))
      throw invalidNameError(from);
    if (VariableNames.controlsPrograms(name))
      throw CommandException.usage("the key '" + from.key() + "' of " + from.path() + " would set " + name
          + ", which lets the secret's writers control the program; rename it with " + envFlag("NAME", from)
          + ", or allow it with " + envFlag(name, from) + ".");
  }

  private static String envFlag(String name, KeyReference from) {
    return SelectionFlags.ENV + " " + ShellWord.of(name + "=" + from);
  }

  static CommandException invalidNameError(KeyReference from) {
    return CommandException.usage("the key '" + from.key() + "' of " + from.path()
        + " is not a valid environment variable name; use " + SecretEnvironment.ENV_NAMES + " to convert it to "
        + VariableNames.convert(from.key()) + ".");
  }

  private static void requireValidValue(String name, Source source, String value) throws CommandException {
    String subject = "the value of "
        + (source instanceof Imported imported ? "'" + imported.from.key() + "' in " + imported.from.path() : name);
    if (value.indexOf(0) >= 0)
      throw CommandException
          .usage(subject + " contains a NUL character, which is not allowed in an environment variable.");
    if (name.length() + Utf8.encode(value).length + 2 > MAX_VARIABLE_BYTES)
      throw CommandException.usage(subject + " exceeds the limit of " + MAX_VARIABLE_BYTES
          + " bytes for an environment variable; deliver it with " + SelectionFlags.FILE + ".");
  }

  Set<String> warnings() {
    return warnings;
  }

  static Template parseTemplate(String subject, String text) throws CommandException {
    try {
      return Template.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(subject + ": " + e.getMessage() + ".");
    }
  }

  /** Fills a template of the command line. */
  String fill(Template template) throws CommandException {
    return fill(template, null);
  }

  private String fill(Template template, @Nullable Container container) throws CommandException {
    if (++depth > MAX_DEPTH)
      throw CommandException
          .usage((container == null ? "a template" : container.description) + " refers to itself, or through more than "
              + MAX_DEPTH + " references; name the key that you mean as {{PATH:KEY|raw}}.");
    String text = template.render(name -> {
      String value = lookUp(name, container);
      filledCharacters += value.length();
      if (filledCharacters > MAX_FILLED_CHARACTERS)
        throw CommandException.usage("the references expand to more than " + MAX_FILLED_CHARACTERS + " characters.");
      return value;
    });
    depth--;
    return text;
  }

  private String lookUp(String name, @Nullable Container container) throws CommandException {
    KeyReference reference = KeyReference.parse(name);
    if (reference == null) {
      for (String candidate : List.of(nameOf((container == null ? "" : container.prefix) + name), name, nameOf(name))) {
        Source source = byName.get(candidate);
        boolean isHidden = container != null && container.isStored && source instanceof Overridden local
            && local.isLocalOnly;
        if (source != null && !isHidden)
          return resolve(candidate);
      }
    } else if (snapshot.values().getOrDefault(reference.path(), Map.of()).containsKey(reference.key())) {
      return valueOf(reference, "");
    }
    throw new CommandException(ExitCode.NOT_FOUND, container != null
        ? container.description + " refers to a key that none of the named secrets has; name that secret too."
        : reference != null
            ? "Key not found: " + reference.path() + " has no key '" + reference.key() + "'."
            : "Key not found: no variable is named '" + name + "'; name its secret, as in {{PATH:" + name + "|raw}}.");
  }

  private String resolve(String name) throws CommandException {
    String value = resolved.get(name);
    if (value == null) {
      value = switch (Objects.requireNonNull(byName.get(name))) {
        case Imported imported -> valueOf(checkReplacements(name, imported).from, imported.through.prefix());
        case Assigned assigned -> fill(assigned.template);
        case Overridden overridden -> expand(overridden.value, new Container(name + " in the .env file", "", false));
      };
      resolved.put(name, value);
    }
    return value;
  }

  private Imported checkReplacements(String name, Imported last) throws CommandException {
    List<String> replacements = new ArrayList<>();
    for (Imported later = last, earlier; (earlier = later.replaced) != null; later = earlier) {
      if (later.collides && !earlier.collides)
        throw CommandException.usage(earlier.from + " and " + later.from + " both map to " + name
            + "; rename one with " + envFlag("NAME", later.from) + ".");
      replacements.addFirst(name + " from " + later.from.path() + " overrides the value from " + earlier.from.path());
    }
    warnings.addAll(replacements);
    return last;
  }

  private String valueOf(KeyReference reference, String prefix) throws CommandException {
    // Variable names have no NUL.
    String cacheKey = prefix + "\0" + reference;
    String value = resolved.get(cacheKey);
    if (value == null) {
      String stored = snapshot.values().getOrDefault(reference.path(), Map.of()).getOrDefault(reference.key(), "");
      value = expand(stored, new Container("the value of " + reference, prefix, true));
      resolved.put(cacheKey, value);
    }
    return value;
  }

  private String expand(String value, Container container) throws CommandException {
    return selection.expands() && Template.hasReference(value)
        ? fill(parseTemplate(container.description, value), container)
        : value;
  }
}
