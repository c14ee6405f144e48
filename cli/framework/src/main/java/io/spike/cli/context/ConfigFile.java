package io.spike.cli.context;

import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Fields;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The CLI's configuration file: the user's contexts (named connection settings, as in kubectl), and which of them is
 * current. Contains no secrets; those are in the {@link TokenFile}.
 */
public final class ConfigFile {

  private final @Nullable Path file;
  private final SortedMap<String, Context> contexts = new TreeMap<>();
  private String current = "";

  /** Changes the contexts and their tokens. If it throws, nothing is written. */
  @FunctionalInterface
  public interface Change {
    void apply(ConfigFile config, TokenFile tokens) throws CommandException;
  }

  private ConfigFile(@Nullable Path file) {
    this.file = file;
  }

  /** Reads the file; there are no contexts if it does not exist. */
  public static ConfigFile read(Console console) throws CommandException {
    Path file = location(console);
    ConfigFile config = new ConfigFile(file);
    if (file == null || !Files.exists(file))
      return config;
    try {
      for (Map.Entry<String, RawJson> member : JsonFiles.read(file).entrySet()) {
        switch (member.getKey()) {
          case "current" -> config.current = JsonFiles.string(member.getValue(), "current");
          case "contexts" -> JsonFiles.members(member.getValue(), "'contexts'")
              .forEach((name, json) -> config.contexts.put(name, Context.fromJson(name, json)));
          default -> throw new IllegalArgumentException("unknown field '" + member.getKey() + "'");
        }
      }
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("cannot use '" + file + "': " + e.getMessage() + "; correct or remove the file.");
    }
    return config;
  }

  /** Applies a change under a lock, so that concurrent commands do not lose each other's contexts and tokens. */
  public static void update(Console console, Change change) throws CommandException {
    Path file = read(console).path();
    try {
      Files.createDirectories(file.resolve("..").normalize());
      try (FileChannel lock = FileChannel.open(sibling(file, ".lock"), StandardOpenOption.CREATE,
          StandardOpenOption.WRITE)) {
        lock.lock();
        ConfigFile config = read(console);
        ConfigFile before = read(console);
        TokenFile tokens = config.tokens();
        change.apply(config, tokens);
        if (!config.current.equals(before.current) || !config.contexts.equals(before.contexts))
          config.write(console);
        tokens.write(config.contexts(), console);
      }
    } catch (IOException e) {
      throw CommandException.usage("cannot update '" + file + "' (" + e.getClass().getSimpleName() + ": "
          + e.getMessage() + "); set SPIKE_CONFIG to a writable location.");
    }
  }

  private void write(Console console) throws CommandException {
    Fields all = new Fields();
    contexts.forEach((name, context) -> all.add(name, context.addTo(new Fields())));
    JsonFiles.write(path(), new Fields().add("current", current).add("contexts", all), console);
  }

  private static @Nullable Path location(Console console) {
    String named = console.variable("SPIKE_CONFIG");
    if (!named.isEmpty())
      return console.directory().resolve(named).toAbsolutePath();
    // The XDG specification says to ignore a relative path.
    Path base = Path.of(console.variable("XDG_CONFIG_HOME"));
    if (!base.isAbsolute())
      base = Path.of(console.variable("HOME")).resolve(".config");
    return base.isAbsolute() ? base.resolve("spike/config.json") : null;
  }

  private Path path() throws CommandException {
    if (file == null)
      throw CommandException.usage("there is no place to store contexts; set HOME, XDG_CONFIG_HOME or SPIKE_CONFIG.");
    return file;
  }

  private static Path sibling(Path file, String suffix) {
    return Path.of(file.toString().replaceFirst("\\.json$", "") + suffix);
  }

  public TokenFile tokens() throws CommandException {
    return TokenFile.read(sibling(path(), ".tokens.json"));
  }

  /** Sorted by name. */
  public Collection<Context> contexts() {
    return contexts.values();
  }

  /** The current context's name; empty if there is none. */
  public String current() {
    return current;
  }

  /** Makes a context current; an empty name means none. */
  public void use(String name) {
    current = name;
  }

  /** The name from the flag, else from {@code SPIKE_CONTEXT}, else the current one; empty if there is none. */
  public String selectedName(String contextFlag, Console console) {
    String name = contextFlag.isEmpty() ? console.variable(ActiveContext.CONTEXT_VARIABLE) : contextFlag;
    return name.isEmpty() ? current : name;
  }

  /** The named context, or a new one without settings. */
  public Context getOrNew(String name) throws CommandException {
    Context found = contexts.get(name);
    return found == null ? Context.named(name) : found;
  }

  public Context require(String name) throws CommandException {
    Context found = contexts.get(name);
    if (found == null)
      throw CommandException.usage("there is no context '" + name + "'; run 'spike context list' to see all contexts.");
    return found;
  }

  public void put(Context context) {
    contexts.put(context.name(), context);
  }

  void remove(String name) {
    contexts.remove(name);
    if (current.equals(name))
      current = "";
  }

  /** Where the certificate and key of an imported context are kept. */
  Path importedFiles(String name) throws CommandException {
    return sibling(path(), ".certificates").resolve(Context.named(name).name());
  }
}
