package io.spike.cli.secret;

import io.spike.api.CopyPlanRequest;
import io.spike.api.SecretInfo;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.OptionalLong;

/**
 * The versions that a copy names, because someone has reviewed them. Version numbers are never reused, so a number stands
 * for the same values for as long as it can be read.
 *
 * @param source the version to copy; 0 for the current one
 * @param destination the version that the copy may replace, 0 for none; empty for any
 */
record ReviewedVersions(long source, OptionalLong destination) {

  private static final String VERSION = "--version";
  private static final String CAS = SecretArguments.CAS;

  static Command addTo(Command command) {
    return command.with(Flag.value("N", "copy the values of this version, and no metadata", "-v", VERSION))
        .with(Flag.value("N",
            "replace version N of the destination (0 for none); exit with 5 if its current version is another", CAS));
  }

  static ReviewedVersions of(ParsedArguments parsed) throws CommandException {
    if (parsed.has(FolderOperations.RECURSIVE) && (parsed.has(VERSION) || parsed.has(CAS)))
      throw CommandException.usage("each secret of a folder has its own version numbers, so " + VERSION + " and " + CAS
          + " cannot be used with -r; copy the secrets one by one, with the versions that 'spike secret diff -r' prints.");
    long source = SecretArguments.version(parsed, VERSION);
    // Elsewhere 0 means the current version, which may be one that nobody has reviewed.
    if (parsed.has(VERSION) && source == 0)
      throw CommandException.usage(VERSION + " must be 1 or more; 'spike secret diff' prints the versions.");
    return new ReviewedVersions(source, SecretArguments.cas(parsed));
  }

  CopyPlanRequest.Copy toCopy(String from, String to, List<String> keys) {
    return new CopyPlanRequest.Copy(from, to, source, destination, keys);
  }

  /** The source as the output names it. */
  String describeSource(String path) {
    return source == 0 ? path : path + " (version " + source + ")";
  }

  void reportNewerVersion(Console console, SecretInfo secret) {
    if (source != 0 && secret.version() > source)
      console.notice(secret.path() + " has a newer version, " + secret.version() + ", which is not copied");
  }
}
