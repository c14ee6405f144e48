package io.spike.cli.secret;

import io.spike.api.secret.Validation;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Arguments shared by the secret commands, with Go SPIKE's error messages. */
public final class SecretArguments {

  private static final String VERSIONS = "--versions";
  static final String CAS = "--cas";

  private SecretArguments() {}

  /** Validates a path by the server's rules. */
  public static String path(String path) throws CommandException {
    String error = Validation.secretPath(path);
    if (error != null)
      throw CommandException.usage("Invalid secret path: " + error + ".");
    return path;
  }

  static Command addVersions(Command command) {
    return command.with(
        Flag.value("N,...", "comma-separated version numbers; 0 is the current version", "-v", VERSIONS)
            .commaSeparated());
  }

  static boolean hasVersions(ParsedArguments parsed) {
    return parsed.has(VERSIONS);
  }

  static List<Long> versions(ParsedArguments parsed) throws CommandException {
    List<Long> versions = new ArrayList<>();
    for (String text : parsed.value(VERSIONS, "0").split(",", -1)) {
      versions.add(parseVersion(text));
    }
    return versions;
  }

  static Command addCas(Command command) {
    return command.with(
        Flag.value("N", "check-and-set: exit with 5 and change nothing unless the current version is N (0 for none)",
            CAS));
  }

  /** The expected current version; empty for any. */
  static OptionalLong cas(ParsedArguments parsed) throws CommandException {
    return parsed.has(CAS) ? OptionalLong.of(parseVersion(parsed.value(CAS, ""))) : OptionalLong.empty();
  }

  /** The version that {@code flag} names; 0 without the flag. */
  static long version(ParsedArguments parsed, String flag) throws CommandException {
    return parseVersion(parsed.value(flag, "0"));
  }

  private static long parseVersion(String text) throws CommandException {
    long version;
    try {
      version = Long.parseLong(text.strip());
    } catch (NumberFormatException _) {
      throw CommandException.usage("Invalid version number: " + text);
    }
    if (version < 0)
      throw CommandException.usage("Negative version number: " + text);
    return version;
  }

  static CommandException keyNotFound() {
    return new CommandException(ExitCode.NOT_FOUND, "Key not found.");
  }
}
