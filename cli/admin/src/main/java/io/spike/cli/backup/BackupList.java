package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;

/** The {@code spike operator backup list} command. Needs no cluster. */
public final class BackupList implements Verb {

  @Override
  public Command command() {
    return Format.addTo(Command.named("list", "", "List the backups at a target, and how far each can be restored.",
        "Reads only names, and needs no cluster; 'spike operator backup restore --from URL --dry-run' verifies the content.\n"
            + TargetFlags.BUCKET_HELP + "\n\nExample:\n  spike operator backup list --from s3://bucket/spike")
        .with(
            Flag.value("URL", "a directory or a bucket (env: " + TargetFlags.TARGET_VARIABLE + ")", TargetFlags.FROM))
        .with(TargetFlags.originalVersions()));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    TargetHistories.list(parsed.value(TargetFlags.FROM, console.variable(TargetFlags.TARGET_VARIABLE)), parsed, console)
        .print(console, format);
    return ExitCode.OK;
  }
}
