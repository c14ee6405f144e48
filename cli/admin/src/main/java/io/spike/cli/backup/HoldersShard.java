package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator holders shard} command. Needs no cluster. */
public final class HoldersShard implements Verb {

  static final String ROOT_EPOCH = "--root-epoch";
  static final String SET = "--set";

  @Override
  public Command command() {
    return Command.named("shard", "<name>", "Print a holder's encrypted shard from a backup target.",
        "Needs no cluster or identity. Decrypt it into a pipe, so that the shard never reaches a disk.\n"
            + TargetFlags.BUCKET_HELP + "\n\nExample:"
            + "\n  spike operator holders shard alice --from s3://bucket/spike > shard.asc"
            + "\n  gpg --decrypt shard.asc | spike operator shards submit")
        .with(Flag.value("URL", "a directory or a bucket (env: " + TargetFlags.TARGET_VARIABLE + ")", TargetFlags.FROM))
        .with(Flag.value("N", "the root epoch that the backup needs (default: the newest)", ROOT_EPOCH))
        .with(Flag.value("ID", "the history, as in 'backup list' (default: the one after the last restore)",
            TargetFlags.HISTORY))
        .with(Flag.value("N", "a share set from before a change of the holders (default: the newest)", SET))
        .with(TargetFlags.originalVersions());
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    console.out().print(new ShardDownload(parsed, console).fetch(parsed.arguments(1, 1).getFirst()));
    return ExitCode.OK;
  }
}
