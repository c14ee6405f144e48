package io.spike.cli.operator;

import io.spike.api.RecoverAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.io.RecoveryFiles;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.SortedMap;

/** The {@code spike operator shards export} command: exports the root key's recovery shards (Shamir shares) to files. */
public final class OperatorShardsExport extends RecoverVerb {

  private static final String DIRECTORY = "--dir";
  private static final String FORCE = "--force";
  private static final String DIRECTORY_VARIABLE = "SPIKE_PILOT_RECOVERY_DIR";

  /** A write, because issuing shards is recorded. */
  public OperatorShardsExport() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("export", "", "Export all recovery shards to files. Requires the 'recover' role.",
        "Writes spike.recovery.<index>.txt, readable only by the owner. Encrypt the files and give them to",
        "different people: a threshold of shards decrypts all data. Without the shards, data is permanently\n"
            + "lost if all Keepers and nodes go down. To test a shard later, pass it with --shard to\n"
            + "'spike operator backup inspect' or 'spike operator backup restore --dry-run'." + "\n\nExample:"
            + "\n  spike operator shards export --dir shards")
        .with(Flag.value("DIR",
            "output directory, created if missing; must be empty unless --force is given "
                + "(default: $SPIKE_PILOT_RECOVERY_DIR/recover or ~/.spike/recover)",
            DIRECTORY))
        .with(Flag.toggle("use a directory that is not empty, and replace all recovery files in it", FORCE));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Path directory = directory(parsed, console);
    RecoveryFiles files = new RecoveryFiles(directory, parsed.has(FORCE));
    return client -> {
      try (RecoverAnswer response = client.recover()) {
        SortedMap<Integer, byte[]> receivedShards = response.shards();
        if (receivedShards == null || receivedShards.isEmpty())
          throw new CommandException(ExitCode.UNAVAILABLE, "Failed to retrieve recovery shards.");
        files.write(receivedShards);
      } catch (IllegalArgumentException e) {
        throw new CommandException(ExitCode.UNAVAILABLE, "Failed to retrieve recovery shards: " + e.getMessage() + ".");
      }
      console.out()
          .print("\n  SPIKE recovery shards are saved to the recovery directory:\n  " + directory
              + "\n\n  Encrypt them, give them to different people, and erase these files.\n  Without them, "
              + "data is permanently lost if all Keepers and nodes go down.\n\n");
      return ExitCode.OK;
    };
  }

  /**
   * The output directory. As in Go SPIKE, {@code recover} is appended to the variable and to the default, but not to
   * the flag.
   */
  private static Path directory(ParsedArguments parsed, Console console) throws CommandException {
    String flagValue = parsed.value(DIRECTORY, "");
    String variable = console.variable(DIRECTORY_VARIABLE);
    String home = console.variable("HOME");
    try {
      if (!flagValue.isEmpty())
        return console.directory().resolve(flagValue).toAbsolutePath();
      if (!variable.isEmpty())
        return console.directory().resolve(variable).resolve("recover").toAbsolutePath();
      // Java replaces undecodable bytes with U+FFFD, which names another directory.
      if (home.isEmpty() || home.indexOf('\ufffd') >= 0)
        throw CommandException.usage("HOME is unset or invalid; specify a directory with " + DIRECTORY + ".");
      return Path.of(home, ".spike", "recover");
    } catch (InvalidPathException e) {
      throw CommandException.usage("the recovery directory is not a valid path: " + e.getMessage() + ".");
    }
  }
}
