package io.spike.cli.secret;

import io.spike.api.CapabilitiesRequest;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.Rotation;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Prompts a person before a command changes keys that a rotation rule manages. Scripts get the server's warning. */
public final class ManagedKeys {

  private ManagedKeys() {}

  /** Servers of 0.2.0 report only the rule. */
  public static List<String> of(ReadMetadataResponse metadata) {
    Rotation rotation = metadata.rotation();
    if (rotation == null || !metadata.managedKeys().isEmpty())
      return metadata.managedKeys();
    return rotation.rule().credentialKeys();
  }

  /** Empty if there are no keys. */
  public static Optional<String> warning(String path, List<String> keys) {
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(path + ": a rotation rule manages " + String.join(", ", keys)
            + "; changing that by hand revokes no credential, and applications may fail to log in");
  }

  /** Throws if the person declines. Prints the warnings only for a prompt or a dry run, since the server repeats them. */
  public static void confirm(ParsedArguments parsed, Console console, List<String> warnings) throws CommandException {
    boolean isDryRun = parsed.has(FolderOperations.DRY_RUN);
    if (warnings.isEmpty() || !(isDryRun || Confirmation.canPrompt(parsed, console)))
      return;
    warnings.forEach(console::notice);
    // A script that runs in a terminal may discard the output, and goes on after a success.
    if (!isDryRun && !Confirmation.confirm(parsed, console.withOutputOnStderr(), "Continue?"))
      throw new CommandException(ExitCode.CONFLICT, "Nothing was changed. Use --yes to skip the prompt.");
  }

  /**
   * The same for a change to one secret. Reads no value, which would make the caller one of its holders.
   *
   * @param isAffected whether the change can affect a key
   */
  static void confirm(ParsedArguments parsed, Console console, SpikeClient client, String path,
      BiPredicate<ReadMetadataResponse, String> isAffected) throws CommandException {
    if (Confirmation.canPrompt(parsed, console))
      confirm(parsed, console, findMetadata(client, path)
          .flatMap(
              metadata -> warning(path, of(metadata).stream().filter(key -> isAffected.test(metadata, key)).toList()))
          .stream().toList());
  }

  private static Optional<ReadMetadataResponse> findMetadata(SpikeClient client, String path) throws CommandException {
    try {
      // Checking first avoids a denial in the audit log.
      return client.call(AuthEndpoints.CAPABILITIES, new CapabilitiesRequest(path)).operations()
          .contains(SecretEndpoints.READ_METADATA.operation())
              ? Optional.of(client.readMetadata(path))
              : Optional.empty();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.UNAVAILABLE)
        throw CallErrors.of(e, false);
      // The secret is new, the server has no rules, or the write reports the same error.
      return Optional.empty();
    }
  }
}
