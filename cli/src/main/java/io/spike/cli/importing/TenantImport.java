package io.spike.cli.importing;

import io.spike.api.TenantImportAnswer;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.time.temporal.ChronoUnit;

/**
 * The {@code spike tenant import} command: uploads a file that {@code spike tenant export} wrote on another cluster,
 * chunk by chunk, and reports what was imported, what already existed and what was left out.
 */
public final class TenantImport extends ClusterVerb {

  private static final String LOG_KEY = "--log-key";
  private static final String HISTORY = "--history";
  private static final String DRY_RUN = "--dry-run";

  public TenantImport() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("import", "<file>",
        "Import a tenant that another cluster exported for this cluster.",
        "Version numbers and timestamps are preserved, and numbering continues from them. Existing data is not",
        "overwritten, so run the command again to resume. Lists anything that could not be imported and then\n"
            + "exits with 5." + "\n\nExample:" + "\n  spike tenant import acme.tenant --log-key @source.log.key")
        .with(Flag.value("KEY",
            "accept only a file signed with this key ('spike audit key' on the source cluster), or @FILE",
            LOG_KEY))
        .with(Flag.value("FILE",
            "write the tenant's audit history from the source cluster to this file, for 'spike audit verify'", HISTORY))
        .with(Flag.toggle("show what would be imported without changing anything", DRY_RUN)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String exportFileName = parsed.arguments(1, 1).getFirst();
    String sourceLogKey = parsed.textOrFile(LOG_KEY, console.directory());
    boolean dryRun = parsed.has(DRY_RUN);
    String historyFileName = parsed.value(HISTORY, "");
    Format format = Format.of(parsed);
    return client -> {
      ImportReport report = new ImportReport(dryRun);
      HistoryFile historyFile = HistoryFile.open(historyFileName, console);
      try (historyFile;
          InputStream exportStream = new BufferedInputStream(
              Progress.openFile(console.directory().resolve(exportFileName), console,
                  dryRun ? "checking" : "importing"))) {
        // take() imports the file, and calls back with the result of each chunk.
        client.tenants().take(exportStream, sourceLogKey, dryRun, chunkResult -> {
          addToReport(chunkResult, report, console);
          historyFile.addPage(chunkResult.history());
        });
        historyFile.finish().ifPresent(reason -> report.skip("history", reason));
        report.markComplete();
        console.notice(
            "an export never contains cipher keys, tokens, break-glass grants, a suspension or system policies");
      } catch (IOException | InvalidPathException e) {
        throw CommandException.usage("the file '" + exportFileName + "' cannot be imported: " + e.getMessage() + ".");
      } finally {
        report.print(console.out(), format);
      }
      return report.isFullyImported() ? ExitCode.OK : ExitCode.CONFLICT;
    };
  }

  private static void addToReport(TenantImportAnswer chunkResult, ImportReport report, Console console) {
    if (chunkResult.number() == 0)
      console.notice("tenant " + chunkResult.tenant() + " as of " + chunkResult.position() + ", "
          + chunkResult.time().truncatedTo(ChronoUnit.SECONDS) + ", signed by " + chunkResult.logKey());
    chunkResult.warnings().forEach(console::notice);
    // "There" counts what already existed in this cluster; notCarried() lists what was not imported unchanged.
    report.countVersions(chunkResult.versions(), chunkResult.versionsThere());
    report.countPolicies(chunkResult.policies(), chunkResult.policiesThere());
    chunkResult.notCarried().forEach(omission -> report.skip(omission.what(), omission.why()));
  }
}
