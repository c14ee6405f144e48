package io.spike.cli.env;

import io.spike.api.SecretValues;
import io.spike.api.file.DotenvValue;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;

/** Secrets as environment variables, whose values are UTF-8 without NUL, or as properties. Not thread-safe. */
public final class SecretEnvironment implements AutoCloseable {

  /** The flag that turns keys into variable names. */
  public static final String ENV_NAMES = "--env-names";
  /** Docker's line buffer size for env files, in bytes. */
  private static final int MAX_DOCKER_LINE_BYTES = 64 * 1024;

  private record Variable(String path, String key, byte[] value) {}

  private final SortedMap<String, Variable> byName = new TreeMap<>();
  private final List<SecretValues> secrets = new ArrayList<>();
  private final ExportFormat format;
  private final boolean convertsNames;
  private final Console console;

  public SecretEnvironment(ExportFormat format, ParsedArguments parsed, Console console) {
    this.format = format;
    this.convertsNames = parsed.has(ENV_NAMES);
    this.console = console;
  }

  public static Command addTo(Command command) {
    return command
        .with(Flag.toggle("convert keys to environment variable names: tls.crt becomes TLS_CRT", ENV_NAMES));
  }

  /** Takes ownership of a secret's values. They override earlier ones with the same name, with a warning. */
  public void add(String path, SecretValues values) throws CommandException {
    secrets.add(values);
    for (String key : values.names()) {
      add(path, key, values);
    }
  }

  /** As {@link #add(String, SecretValues)}, for one existing key. */
  public void add(String path, String key, SecretValues values) throws CommandException {
    secrets.add(values);
    byte[] value = values.utf8(key);
    if (value == null)
      return;
    boolean isVariable = format != ExportFormat.PROPERTIES;
    for (byte b : value) {
      if (isVariable && b == 0)
        throw invalidValue(path, key, "contains a NUL character, which is not allowed in an environment variable");
    }
    String name = convertsNames ? VariableNames.convert(key) : key;
    if (isVariable && !VariableNames.isValid(name))
      throw CommandException.usage("the key '" + key + "' of " + path
          + " is not a valid environment variable name; use " + ENV_NAMES + " to convert it to "
          + VariableNames.convert(key)
          + ".");
    Variable before = byName.put(name, new Variable(path, key, value));
    if (before == null)
      return;
    if (before.path.equals(path))
      throw CommandException
          .usage("the keys '" + before.key + "' and '" + key + "' of " + path + " both map to " + name + ".");
    console.notice(name + " from " + path + " overrides the value from " + before.path);
  }

  private static CommandException invalidValue(String path, String key, String reason) {
    return CommandException.usage("the value of '" + key + "' in " + path + " " + reason + ".");
  }

  /** The whole file. Throws for a value that the format's readers would change. */
  public byte[] export() throws CommandException {
    return switch (format) {
      case ENV -> forShells();
      case DOTENV -> forDotenv();
      case DOCKER_ENV -> forDocker();
      case COMPOSE -> forCompose();
      case PROPERTIES -> forProperties();
    };
  }

  /** For {@code set -a; . FILE}: single-quoted, so that the shell expands and runs nothing. */
  private byte[] forShells() {
    byName.forEach((name, variable) -> {
      if (VariableNames.controlsPrograms(name))
        console.notice("warning: " + name + " from " + variable.path + " lets whoever can write that secret control "
            + "the shell that reads this output, or its programs");
    });
    return lines((out, b) -> {
      if (b == '\'') {
        out.writeBytes("'\\''".getBytes(StandardCharsets.US_ASCII));
      } else {
        out.write(b);
      }
    }, "'");
  }

  /** For Node's dotenv and python-dotenv; throws for a value that one of them would read differently. */
  private byte[] forDotenv() throws CommandException {
    StringBuilder text = new StringBuilder();
    for (var entry : byName.entrySet()) {
      Variable variable = entry.getValue();
      String written = DotenvValue.of(new String(variable.value, StandardCharsets.UTF_8))
          .orElseThrow(
              () -> invalidValue(variable.path, variable.key,
                  "has quotes, backslashes or dollar signs that dotenv libraries parse differently; use 'spike "
                      + "run', -f json or -f env"));
      text.append(entry.getKey()).append('=').append(written).append('\n');
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** For {@code docker run --env-file}, which reads each line literally. */
  private byte[] forDocker() throws CommandException {
    for (var entry : byName.entrySet()) {
      Variable variable = entry.getValue();
      byte[] value = variable.value;
      for (byte b : value) {
        if (b == '\n')
          throw invalidValue(variable.path, variable.key,
              "has multiple lines, which Docker env files do not support; use -f env with a shell");
      }
      if (value.length > 0 && value[value.length - 1] == '\r')
        throw invalidValue(variable.path, variable.key,
            "ends with a carriage return, which Docker strips; use -f env with a shell");
      if (entry.getKey().length() + 1 + value.length >= MAX_DOCKER_LINE_BYTES)
        throw invalidValue(variable.path, variable.key,
            "exceeds the line limit of " + MAX_DOCKER_LINE_BYTES + " bytes for Docker env files; -f env has no limit");
    }
    return lines(ByteArrayOutputStream::write, "");
  }

  /** For Compose's {@code env_file}. Only its double quotes have an escape for every character. */
  private byte[] forCompose() {
    return lines((out, b) -> {
      int escape = "\"\\$\n\r".indexOf(b);
      if (escape >= 0)
        out.write('\\');
      out.write(escape >= 0 ? "\"\\$nr".charAt(escape) : b);
    }, "\"");
  }

  private byte[] forProperties() {
    Properties properties = new Properties();
    byName
        .forEach((name, variable) -> properties.setProperty(name, new String(variable.value, StandardCharsets.UTF_8)));
    return PropertiesFile.write(properties);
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
