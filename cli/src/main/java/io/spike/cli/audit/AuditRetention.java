package io.spike.cli.audit;

import io.spike.api.Retention;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike audit retention} command: shows or sets how many days the audit log keeps access records (called
 * {@code answers} in the API) and denial records.
 */
public final class AuditRetention extends ClusterVerb {

  private static final String ACCESS_RECORDS = "--answers";
  private static final String DENIALS = "--denials";
  private static final OnOffFlags KEEP_SUMMARY = new OnOffFlags("--keep-summary", "--no-keep-summary");

  public AuditRetention() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("retention", "[tenant]",
        "Show or set how long access and denial records are kept.",
        "Without a tenant, applies to records that belong to no tenant. Expired records are permanently",
        "removed within a day. Records of changes are kept forever, and proofs remain valid." + "\n\nExample:"
            + "\n  spike audit retention acme --answers 90 --denials 365")
        .with(Flag.value("DAYS", "days to keep access records; 0 keeps them forever", ACCESS_RECORDS))
        .with(Flag.value("DAYS", "days to keep denial records; 0 keeps them forever", DENIALS))
        .with(Flag.toggle("keep the summary of who read which version when access records expire", KEEP_SUMMARY.on()))
        .with(Flag.toggle("let that summary expire with the access records (default)", KEEP_SUMMARY.off()));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    Long accessDays = parseDays(parsed, ACCESS_RECORDS);
    Long denialDays = parseDays(parsed, DENIALS);
    Boolean keepSummary = KEEP_SUMMARY.read(parsed);
    return client -> {
      Retention retention = client.audit().retention(arguments.isEmpty() ? "" : arguments.getFirst(), accessDays,
          denialDays, keepSummary);
      console.out().print(
          "answers  " + formatDays(retention.answers()) + "\ndenials  " + formatDays(retention.denials()) + "\n");
      if (Boolean.TRUE.equals(retention.keepSummary()))
        console.out().println("summary  forever");
      return ExitCode.OK;
    };
  }

  private static @Nullable Long parseDays(ParsedArguments parsed, String flag) throws CommandException {
    if (!parsed.has(flag))
      return null;
    String text = parsed.value(flag, "");
    if (!text.matches("[0-9]{1,5}d?"))
      throw CommandException.usage(flag + ": '" + text + "' is not a number of days.");
    return Long.parseLong(text.replace("d", ""));
  }

  private static String formatDays(@Nullable Long days) {
    return days == null || days == 0 ? "forever" : days + (days == 1 ? " day" : " days");
  }
}
