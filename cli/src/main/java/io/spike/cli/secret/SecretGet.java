package io.spike.cli.secret;

import io.spike.api.SecretValues;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.command.VersionArgument;
import io.spike.cli.env.ExportFormat;
import io.spike.cli.env.SecretEnvironment;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.CallOptions;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code spike secret get}: one secret, one value of it, or several secrets at once. */
public final class SecretGet extends ClusterVerb {

  private static final String RAW = "--raw";
  private static final String BASE64 = "--base64";
  private static final String OUT = "--output";
  private static final String KEY = "--key";
  private static final String PATHS = "--paths";
  private static final String TYPED = "--typed";
  private static final String FORMAT = "--format";

  public SecretGet() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    Command command = VersionArgument.addTo(
        Command.named("get", "<path> [key]", "Read a secret, or the value of one key.",
            "Adds a trailing newline to a value that has none, unless --raw or -o is given.",
            "\nExamples:" + "\n  spike secret get app/db" + "\n  spike secret get app/db password --raw"
                + "\n  spike secret get --paths app/db app/api -f env"))
        .with(Flag.value("FORMAT",
            "output format: human (h, plain, p), json (j), yaml (y), env (shells), dotenv (Node, Python), "
                + "docker-env (docker run), compose (env_file) or properties (default: human)",
            "-f",
            FORMAT)
            .withChoices(Stream.concat(Stream.of("human", "json", "yaml"), Stream.of(ExportFormat.labels()))
                .toArray(String[]::new)));
    return ReadArguments.addTo(SecretEnvironment.addTo(command))
        .with(Flag.value("KEY", "print only this key's value; same as the [key] argument", "-k", KEY))
        .with(Flag.toggle("treat all arguments as paths, to read several secrets", PATHS))
        .with(Flag.toggle("print JSON, or YAML with -f yaml, with the stored nesting and types", TYPED))
        .with(Flag.toggle("print the exact bytes of one key's value", RAW))
        .with(Flag.toggle("decode the value from base64", BASE64))
        .with(Flag.value("FILE", "write to this file, which is private if it is new; - prints", "-o", OUT));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    boolean multiplePaths = parsed.has(PATHS);
    List<String> arguments = parsed.arguments(1, multiplePaths ? Integer.MAX_VALUE : 2);
    List<String> paths = multiplePaths ? arguments : arguments.subList(0, 1);
    for (String path : paths) {
      SecretArguments.path(path);
    }
    String key = key(parsed, multiplePaths ? List.of() : arguments.subList(1, arguments.size()));
    long version = VersionArgument.of(parsed);
    String formatName = parsed.value(FORMAT, "");
    if (parsed.has(TYPED)) {
      parsed.rejectTogether(TYPED, RAW, BASE64, SecretEnvironment.ENV_NAMES);
      return new TypedGet(paths, multiplePaths, version, key, TypedGet.format(formatName), parsed.value(OUT, ""),
          console);
    }
    Optional<ExportFormat> export = ExportFormat.named(formatName);
    if (export.isPresent()) {
      if (parsed.has(RAW) || parsed.has(BASE64))
        throw CommandException.usage((parsed.has(RAW) ? RAW : BASE64) + " cannot be used with another output format.");
      return client -> {
        try (SecretEnvironment variables = new SecretEnvironment(export.get(), parsed, console)) {
          for (String path : paths) {
            SecretValues values = SecretsByPath.get(client, path, version, multiplePaths);
            if (key == null) {
              variables.add(path, values);
            } else {
              variables.add(path, key, values);
              SecretsByPath.requireValue(values, key);
            }
          }
          write(variables.export(), parsed, console);
          return ExitCode.OK;
        }
      };
    }
    if (parsed.has(SecretEnvironment.ENV_NAMES))
      throw CommandException
          .usage(SecretEnvironment.ENV_NAMES + " requires -f env, dotenv, docker-env, compose or properties.");
    Format format = Format.named(formatName, ExportFormat.labels());
    ValuePrinter printer = new ValuePrinter(format, console.out());
    if (multiplePaths) {
      if (hasRawOutputFlag(parsed))
        throw CommandException
            .usage(rawOutputFlag(parsed) + " applies to a single value and cannot be used with " + PATHS + ".");
      return client -> {
        try (SecretsByPath secrets = SecretsByPath.get(client, paths, version)) {
          printer.print(secrets, key);
          return ExitCode.OK;
        }
      };
    }
    if (hasRawOutputFlag(parsed))
      checkRawOutputFlags(parsed, key, format);
    return client -> {
      try (SecretValues values = SecretsByPath.get(client, paths.getFirst(), version, false)) {
        if (key == null) {
          printer.print(values);
        } else if (hasRawOutputFlag(parsed)) {
          byte[] value = SecretsByPath.requireValue(values, key);
          write(parsed.has(BASE64) ? decodeBase64(key, value) : value, parsed, console);
        } else {
          printer.print(SecretsByPath.requireValue(values, key));
        }
        return ExitCode.OK;
      }
    };
  }

  private static @Nullable String key(ParsedArguments parsed, List<String> afterPath) throws CommandException {
    String argument = afterPath.isEmpty() ? null : afterPath.getFirst();
    if (argument != null && argument.isEmpty())
      throw CommandException.usage("the key is empty; is a shell variable unset? Omit it to print the whole secret.");
    if (!parsed.has(KEY))
      return argument;
    if (argument != null)
      throw CommandException.usage(KEY + " cannot be used with a key argument.");
    return parsed.value(KEY, "");
  }

  private static boolean hasRawOutputFlag(ParsedArguments parsed) {
    return parsed.has(RAW) || parsed.has(OUT) || parsed.has(BASE64);
  }

  private static String rawOutputFlag(ParsedArguments parsed) {
    return parsed.has(OUT) ? OUT : parsed.has(RAW) ? RAW : BASE64;
  }

  private static void checkRawOutputFlags(ParsedArguments parsed, @Nullable String key, Format format)
      throws CommandException {
    if (key == null)
      throw CommandException
          .usage(rawOutputFlag(parsed) + " applies to a single value; specify its key after the path.");
    if (format != Format.HUMAN)
      throw CommandException.usage(rawOutputFlag(parsed) + " cannot be used with another output format.");
  }

  /** Accepts line breaks, which the {@code base64} program writes. */
  private static byte[] decodeBase64(String key, byte[] value) throws CommandException {
    byte[] text = new byte[value.length];
    int length = 0;
    for (byte b : value) {
      if (b != '\n' && b != '\r')
        text[length++] = b;
    }
    try {
      return Base64.getDecoder().decode(Arrays.copyOf(text, length));
    } catch (IllegalArgumentException _) {
      throw CommandException.usage("the value of '" + key + "' is not valid base64.");
    }
  }

  private static void write(byte[] bytes, ParsedArguments parsed, Console console) throws CommandException {
    OutputTarget.writeAll(parsed.value(OUT, ""), console, bytes);
  }
}
