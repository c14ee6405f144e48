package io.spike.cli.secret;

import io.spike.api.ReadMetadataResponse;
import io.spike.api.WriteSecretAnswer;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.OptionalLong;

/** The {@code spike secret rollback} command: writes the values of an earlier version as a new version. */
public final class SecretRollback extends ClusterVerb {

  private static final String VERSION = "--version";

  public SecretRollback() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return FolderRollback.addTo(SecretArguments.addCas(Confirmation.addTo(Command
        .named("rollback", "<path>", "Write the values of an earlier version as a new version, or roll back a folder.",
            "Keeps JSON types and deletes no version. Exits with 5 if the secret changes in the meantime.",
            "Undelete a deleted version before you roll back to it.",
            "Warns a superuser or the tenant's pilot if an identity without access knows the values.",
            "\nWith -r, also undeletes deleted secrets and soft-deletes new ones. Metadata is not rolled back.",
            "Lists what it skips or what needs a pilot, and then exits with 5. It is safe to run again.",
            "\nExamples:\n  spike secret rollback app/db -v 2\n  spike secret rollback -r app --as-of 2h"))
        .with(Flag.value("N", "version to restore; required without -r", "-v", VERSION))));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return parsed.has(FolderOperations.RECURSIVE);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    FolderRollback.rejectMisplacedFlags(parsed);
    if (parsed.has(FolderOperations.RECURSIVE))
      return FolderRollback.prepare(parsed, console);
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    long version = SecretArguments.version(parsed, VERSION);
    if (version == 0)
      throw CommandException.usage("specify the version to restore with " + VERSION
          + "; 'spike secret metadata get' lists the versions.");
    OptionalLong cas = SecretArguments.cas(parsed);
    return client -> {
      ReadMetadataResponse metadata = client.readMetadata(path);
      new ManagedKeyGuard(parsed, console, path, (_, _) -> true).confirm(metadata);
      long current = cas.orElse(metadata.currentVersion());
      try (TypedSecret earlier = TypedSecret.read(client, path, version)) {
        WriteSecretAnswer written = earlier.writeTo(client, path, current);
        console.out().println("OK");
        console.notice("version " + written.version() + " has the values of version " + version
            + (written.lostKeys().isEmpty() ? "" : ", without these keys: " + String.join(", ", written.lostKeys())));
        if (!written.warning().isEmpty())
          console.notice(written.warning());
      }
      ExposureWarnings.ofRollback(client, path).ifPresent(console::notice);
      return ExitCode.OK;
    };
  }
}
