package io.spike.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.text.Template;
import io.spike.cli.command.Console;
import io.spike.cli.env.ValuesFile;
import io.spike.cli.env.SecretEnvironment;
import io.spike.cli.env.VariableNames;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.login.CredentialFlags;
import io.spike.cli.secret.SecretArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the command line of {@code spike run} into a {@link Selection}, and reads the local files that it names. */
final class SelectionFlags {

  static final String ENV = "--env";
  static final String PREFIX = "--prefix";
  static final String ENV_FILE = "--env-file";
  static final String FILE = "--file";
  static final String TEMPLATE = "--template";
  static final String EXPAND = "--expand";

  private record Pair(String name, String value) {}

  private final ParsedArguments parsed;
  private final Console console;
  private final @Nullable PrivateDirectory directory;
  private final SequencedMap<String, Template> variables = new LinkedHashMap<>();
  private final SequencedMap<String, Template> files = new LinkedHashMap<>();
  private final Set<KeyReference> moved = new HashSet<>();

  private SelectionFlags(ParsedArguments parsed, Console console, @Nullable PrivateDirectory directory) {
    this.parsed = parsed;
    this.console = console;
    this.directory = directory;
  }

  static Command addTo(Command command) {
    return SecretEnvironment.addTo(command)
        .with(Flag.value("[NAME=]SOURCE",
            "set a variable from PATH:KEY or from a template; without NAME, take the keys PATH:KEY,KEY", ENV)
            .repeatable())
        .with(Flag.value("PREFIX=PATH", "take all keys of a secret or folder, with a prefix", PREFIX).repeatable())
        .with(Flag.value("FILE", "apply this local .env file last, if it exists", ENV_FILE))
        .with(Flag.toggle("fill references within the secrets' values and the .env file", EXPAND))
        .with(Flag.value("NAME=SOURCE", "write PATH:KEY or a template to a file", FILE).repeatable())
        .with(Flag.value("NAME=FILE", "write a file from the template in FILE", TEMPLATE).repeatable());
  }

  /** The first file that has no destination of its own. */
  static Optional<String> findPrivateFile(ParsedArguments parsed) throws CommandException {
    return Stream.concat(pairs(parsed, FILE).stream(), pairs(parsed, TEMPLATE).stream()).map(Pair::name)
        .filter(SelectionFlags::isPrivate).findFirst();
  }

  private static boolean isPrivate(String name) {
    return !name.contains("/");
  }

  /** @param directory null unless there is a {@linkplain #findPrivateFile private file} */
  static Selection parse(List<String> paths, ParsedArguments parsed, Console console,
      @Nullable PrivateDirectory directory) throws CommandException {
    return new SelectionFlags(parsed, console, directory).parse(paths);
  }

  private Selection parse(List<String> paths) throws CommandException {
    List<Selection.Import> imports = new ArrayList<>();
    for (String path : paths) {
      imports.add(new Selection.Import(SecretArguments.path(path), ""));
    }
    for (Pair pair : pairs(parsed, PREFIX)) {
      if (!VariableNames.isValid(pair.name))
        throw CommandException.usage(PREFIX + " takes the start of a variable name, as in DB_=shop/db.");
      imports.add(new Selection.Import(SecretArguments.path(pair.value), pair.name));
    }
    for (String text : parsed.values(ENV)) {
      addVariables(text);
    }
    for (Pair pair : pairs(parsed, FILE)) {
      addFile(pair.name, source(FILE + " " + pair.name, pair.value));
    }
    for (Pair pair : pairs(parsed, TEMPLATE)) {
      addFile(pair.name, templateFile(pair.value));
    }
    requireSeparateFiles();
    Selection selection = new Selection(imports, variables, readOverrides(), files, moved,
        parsed.has(SecretEnvironment.ENV_NAMES), parsed.has(EXPAND));
    for (String path : selection.namedSecrets()) {
      SecretArguments.path(path);
    }
    return selection;
  }

  private static List<Pair> pairs(ParsedArguments parsed, String flag) throws CommandException {
    List<Pair> pairs = new ArrayList<>();
    for (String text : parsed.values(flag)) {
      int equals = text.indexOf('=');
      if (equals < 1 || equals == text.length() - 1)
        throw CommandException.usage(flag + " takes two parts that are joined by =; see 'spike help run'.");
      pairs.add(new Pair(text.substring(0, equals), text.substring(equals + 1)));
    }
    return pairs;
  }

  private void addVariables(String text) throws CommandException {
    int equals = text.indexOf('=');
    if (equals >= 0) {
      String name = text.substring(0, equals);
      if (!VariableNames.isValid(name))
        throw CommandException.usage(ENV + ": a variable name has only letters, digits and underscores.");
      addVariable(name, source(ENV + " " + name, text.substring(equals + 1)));
      return;
    }
    KeyReference keys = KeyReference.parse(text);
    if (keys == null || keys.key().matches("^,.*|.*,,.*|.*,$"))
      throw CommandException.usage(ENV + " takes PATH:KEY,KEY or NAME=PATH:KEY, as in PGPASSWORD=shop/db:password.");
    for (String key : keys.key().split(",", -1)) {
      KeyReference reference = new KeyReference(keys.path(), key);
      String name = parsed.has(SecretEnvironment.ENV_NAMES) ? VariableNames.convert(key) : key;
      if (!VariableNames.isValid(name))
        throw Variables.invalidNameError(reference);
      addVariable(name, move(reference));
    }
  }

  private void addVariable(String name, Template value) throws CommandException {
    if (variables.put(name, value) != null)
      throw CommandException.usage(ENV + " sets " + name + " twice; give one of them another name with NAME=PATH:KEY.");
  }

  private Template move(KeyReference reference) {
    moved.add(reference);
    return Template.of(reference.toString());
  }

  private Template source(String subject, String text) throws CommandException {
    if (text.contains("{{") || text.contains(PrivateDirectory.PLACEHOLDER))
      return template(subject, text);
    KeyReference reference = KeyReference.parse(text);
    if (reference == null)
      throw CommandException.usage(subject
          + ": name a key as PATH:KEY, or write a template with {{PATH:KEY|raw}}; put local values into the file of "
          + ENV_FILE + ".");
    return move(reference);
  }

  private Template templateFile(String name) throws CommandException {
    Template template = template(name, TextFile.read(name, console));
    // It may be the output of an earlier run.
    if (template.names().isEmpty())
      throw CommandException.usage(name + ": the template has no reference, such as {{PATH:KEY|raw}}.");
    return template;
  }

  private Template template(String subject, String text) throws CommandException {
    return Variables.parseTemplate(subject, directory == null ? text : directory.substitute(text));
  }

  private void addFile(String name, Template content) throws CommandException {
    if (name.matches("(.*/)?\\.{0,2}|-") || (!isPrivate(name) && Files.isDirectory(resolve(name))))
      throw CommandException.usage("'" + name + "' is not the name of a file.");
    // The shell does not expand it within an argument such as --file=~/key=PATH:KEY, or in quotes.
    if (name.startsWith("~"))
      throw CommandException.usage("'" + name + "' starts with ~; write $HOME instead.");
    String destination = isPrivate(name) ? Objects.requireNonNull(directory).resolve(name) : name;
    if (files.put(destination, content) != null)
      throw CommandException.usage("the file '" + name + "' is named twice.");
  }

  /** A destination would otherwise replace another one, or an input that the next start needs. */
  private void requireSeparateFiles() throws CommandException {
    Set<Path> used = new HashSet<>();
    for (Pair template : pairs(parsed, TEMPLATE)) {
      used.add(resolve(template.value));
    }
    for (String flag : List.of(ENV_FILE, OfflineCopy.FILE, OfflineCopy.KEY, CredentialFlags.JWT_FILE,
        CredentialFlags.SECRET_ID_FILE)) {
      if (parsed.has(flag))
        used.add(resolve(parsed.value(flag, "")));
    }
    for (String destination : files.keySet()) {
      if (!used.add(resolve(destination)))
        throw CommandException
            .usage(
                "the file '" + destination + "' is also named elsewhere in the command; choose another destination.");
    }
  }

  private Path resolve(String name) {
    Path path = console.directory().resolve(name).toAbsolutePath();
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.normalize();
    }
  }

  private Map<String, String> readOverrides() throws CommandException {
    Map<String, String> overrides = new LinkedHashMap<>();
    if (!parsed.has(ENV_FILE))
      return overrides;
    String name = parsed.value(ENV_FILE, "");
    if (!name.equals("-") && Files.notExists(console.directory().resolve(name), LinkOption.NOFOLLOW_LINKS))
      console.notice("'" + name + "' does not exist, so nothing is overridden");
    else
      ValuesFile.readEnv(name, console).forEach((key, value) -> overrides.put(key, new String(value, UTF_8)));
    return overrides;
  }
}
