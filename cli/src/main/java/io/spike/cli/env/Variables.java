package io.spike.cli.env;

import io.spike.api.SecretValues;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;

/** Secrets as variables of the environment. Values are UTF-8 and never have a NUL. Not thread-safe. */
public final class Variables implements AutoCloseable {

  /** The flag that turns keys into variable names. */
  public static final String ENV_NAMES = "--env-names";
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  /** Docker reads lines of its files into a buffer of this many bytes. */
  private static final int DOCKER_LINE = 64 * 1024;

  /** Of Linux, with its name, the equals sign and the end. */
  private static final int LONGEST_VARIABLE = 128 * 1024;

  private record Variable(String path, String key, byte[] value) {}

  private final SortedMap<String, Variable> byName = new TreeMap<>();
  private final List<SecretValues> secrets = new ArrayList<>();
  private final boolean renamed;
  private final Console console;

  /** Empty. */
  public Variables(Parsed parsed, Console console) {
    this.renamed = parsed.has(ENV_NAMES);
    this.console = console;
  }

  /** Declares {@code --env-names}. */
  public static Command addTo(Command command) {
    return command
        .with(Flag.toggle("make names of variables of all keys: tls.crt becomes TLS_CRT", ENV_NAMES));
  }

  /** Takes over the values of a secret; those of a key that is there already win, and a line says so. */
  public void add(String path, SecretValues values) throws CommandException {
    secrets.add(values);
    for (String key : values.names()) {
      add(path, key, values);
    }
  }

  /** As {@link #add(String, SecretValues)}, of one key, which is there. */
  public void add(String path, String key, SecretValues values) throws CommandException {
    secrets.add(values);
    byte[] value = values.utf8(key);
    if (value == null)
      return;
    for (byte b : value) {
      if (b == 0)
        throw refused(path, key, "has a NUL character, which no environment can hold");
    }
    String name = renamed ? renamed(key) : key;
    if (!NAME.matcher(name).matches())
      throw CommandException.usage("the key '" + key + "' of " + path
          + " is no name of a variable; " + ENV_NAMES + " makes " + renamed(key) + " of it.");
    Variable before = byName.put(name, new Variable(path, key, value));
    if (before == null)
      return;
    if (before.path.equals(path))
      throw CommandException
          .usage("the keys '" + before.key + "' and '" + key + "' of " + path + " both become " + name + ".");
    console.notice(name + " is that of " + path + ", not that of " + before.path);
  }

  private static CommandException refused(String path, String key, String reason) {
    return CommandException.usage("the value of '" + key + "' of " + path + " " + reason + ".");
  }

  private static String renamed(String key) {
    String name = key.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
    return Character.isDigit(name.charAt(0)) ? "_" + name : name;
  }

  /** For the environment of a program, by their names; values stay ours. Throws where the system would not take one of them. */
  public SortedMap<String, byte[]> forPrograms() throws CommandException {
    SortedMap<String, byte[]> all = new TreeMap<>();
    for (var entry : byName.entrySet()) {
      Variable variable = entry.getValue();
      if (entry.getKey().length() + variable.value.length + 2 > LONGEST_VARIABLE)
        throw refused(variable.path, variable.key, "is longer than the " + LONGEST_VARIABLE
            + " bytes that a variable may have; 'spike secret get -o FILE' writes it into a file");
      all.put(entry.getKey(), variable.value);
    }
    return all;
  }

  /** For {@code set -a; . FILE}: in single quotes, where a shell runs and replaces nothing. */
  public byte[] forShells() {
    return lines((out, b) -> {
      if (b == '\'') {
        out.writeBytes("'\\''".getBytes(StandardCharsets.US_ASCII));
      } else {
        out.write(b);
      }
    }, "'");
  }

  /** For Node's dotenv and python-dotenv; throws for a value that one of them would read differently. */
  public byte[] forDotenv() throws CommandException {
    StringBuilder text = new StringBuilder();
    for (var entry : byName.entrySet()) {
      Variable variable = entry.getValue();
      String written = DotenvValue.of(new String(variable.value, StandardCharsets.UTF_8))
          .orElseThrow(
              () -> refused(variable.path, variable.key, "cannot be written so that dotenv libraries agree on it,"
                  + " because of its quotes, backslashes or dollar signs; use 'spike run', -f json or -f env"));
      text.append(entry.getKey()).append('=').append(written).append('\n');
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** For {@code docker run --env-file}, which takes each line as it is. */
  public byte[] forDocker() throws CommandException {
    for (var entry : byName.entrySet()) {
      Variable variable = entry.getValue();
      byte[] value = variable.value;
      for (byte b : value) {
        if (b == '\n')
          throw refused(variable.path, variable.key,
              "has several lines, which Docker's files cannot hold; -f env can, for a shell");
      }
      if (value.length > 0 && value[value.length - 1] == '\r')
        throw refused(variable.path, variable.key,
            "ends with a carriage return, which Docker takes away; -f env keeps it, for a shell");
      if (entry.getKey().length() + 1 + value.length >= DOCKER_LINE)
        throw refused(variable.path, variable.key,
            "is longer than the " + DOCKER_LINE + " bytes that a line of Docker's files may have; -f env has no limit");
    }
    return lines(ByteArrayOutputStream::write, "");
  }

  private byte[] lines(ObjIntConsumer<ByteArrayOutputStream> writer, String quote) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byName.forEach((name, variable) -> {
      out.writeBytes((name + "=" + quote).getBytes(StandardCharsets.US_ASCII));
      for (byte b : variable.value) {
        writer.accept(out, b);
      }
      out.writeBytes((quote + "\n").getBytes(StandardCharsets.US_ASCII));
    });
    return out.toByteArray();
  }

  /** Wipes the values. */
  @Override
  public void close() {
    secrets.forEach(SecretValues::close);
  }
}
