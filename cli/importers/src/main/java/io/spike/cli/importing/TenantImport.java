package io.spike.cli.importing;

import io.spike.api.TenantImportAnswer;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.command.UndoAdvice;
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
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The {@code spike tenant import} command: uploads a file that {@code spike tenant export} wrote on another cluster,
 * chunk by chunk, and reports what was imported, what already existed and what still differs.
 */
public final class TenantImport extends ClusterVerb {

  private static final String LOG_KEY = "--log-key";
  private static final String HISTORY = "--history";
  private static final String DRY_RUN = "--dry-run";
  private static final String PRUNE = "--prune";
  static final String NOT_COMPARED = "the differences are unknown, because the file or this cluster is from release 0.2.0 or earlier; upgrade and repeat the move, or compare by hand";

  public TenantImport() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Confirmation.addTo(Command.named("import", "<file>",
        "Import a tenant that another cluster exported for this cluster.",
        "Version numbers and timestamps are preserved, and numbering continues from them. Existing data is not",
        "overwritten without --prune, so run the command again to resume, or with a newer export. Lists every\n"
            + "difference that remains between the file and this cluster, and then exits with 5. Adds nothing while\n"
            + "a policy here may grant access that the source does not." + "\n\nExample:"
            + "\n  spike tenant import acme.tenant --log-key @source.log.key")
        .with(Flag.toggle(
            "show the source's removals and changes, and apply them to what is unchanged since its import", PRUNE))
        .with(Flag.value("NAME", "with --prune, repeat the tenant name to also destroy values and transit keys",
            PrunePlan.CONFIRM_DESTROY))
        .with(Flag.value("KEY",
            "accept only a file signed with this key ('spike audit key' on the source cluster), or @FILE",
            LOG_KEY))
        .with(Flag.value("FILE",
            "write the tenant's audit history from the source cluster to this file, for 'spike audit verify'", HISTORY))
        .with(Flag.toggle("show what would be imported without changing anything", DRY_RUN))));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String exportFileName = parsed.arguments(1, 1).getFirst();
    String sourceLogKey = parsed.textOrFile(LOG_KEY, console.directory());
    boolean dryRun = parsed.has(DRY_RUN);
    String historyFileName = parsed.value(HISTORY, "");
    Format format = Format.of(parsed);
    boolean prunes = parsed.has(PRUNE) && !dryRun;
    if (parsed.has(PrunePlan.CONFIRM_DESTROY) && !parsed.has(PRUNE))
      throw CommandException.usage(PrunePlan.CONFIRM_DESTROY + " requires " + PRUNE + ".");
    return client -> {
      ImportReport report = new ImportReport(dryRun);
      Set<String> folders = new HashSet<>();
      Set<Object> reported = new HashSet<>();
      HistoryFile historyFile = HistoryFile.open(historyFileName, console);
      Consumer<TenantImportAnswer> onChunk = chunkResult -> {
        folders.add("tenants/" + chunkResult.tenant() + "/");
        addToReport(chunkResult, report, reported, console);
        if (!chunkResult.compared() && reported.add(NOT_COMPARED)) {
          if (parsed.has(PRUNE))
            report.skip("differences", NOT_COMPARED);
          else
            console.notice("warning: " + NOT_COMPARED);
        }
        historyFile.addPage(chunkResult.history());
      };
      UndoAdvice undo = new UndoAdvice(UndoAdvice.catchUp(client), parsed, console);
      try (historyFile; RereadableFile input = RereadableFile.open(console.directory().resolve(exportFileName))) {
        Path file = input.path();
        PrunePlan plan = new PrunePlan();
        if (prunes) {
          read(file, console, "checking", in -> client.tenants().take(in, sourceLogKey, true, plan::add));
          Map<Long, List<String>> approved = plan.confirm(parsed, console.withOutputOnStderr()).orElse(null);
          if (approved == null)
            return ExitCode.CONFLICT;
          if (!approved.isEmpty())
            read(file, console, "pruning", in -> client.tenants().importWithChanges(in, sourceLogKey, approved, true,
                chunk -> {
                  addChanges(chunk, report);
                  plan.updateUnrevoked(chunk);
                }));
          if (!plan.confirmUnrevoked(parsed, console.withOutputOnStderr(), report))
            return ExitCode.CONFLICT;
          read(file, console, "importing",
              in -> client.tenants().importWithChanges(in, sourceLogKey, approved, false, onChunk));
        } else {
          if (!dryRun) {
            // A file has its policies after its values, so only a pass of its own finds a revocation in time.
            read(file, console, "checking", in -> client.tenants().take(in, sourceLogKey, true, plan::addIfCompared));
            if (!plan.confirmUnrevoked(parsed, console.withOutputOnStderr(), report))
              return ExitCode.CONFLICT;
          }
          read(file, console, dryRun ? "checking" : "importing",
              in -> client.tenants().take(in, sourceLogKey, dryRun, onChunk));
        }
        historyFile.finish().ifPresent(reason -> report.skip("history", reason));
        report.markComplete();
        console.notice(
            "an export never contains tokens, group memberships, break-glass access, a suspension or system policies");
      } catch (IOException | InvalidPathException e) {
        throw CommandException.usage("the file '" + exportFileName + "' cannot be imported: " + e.getMessage() + ".");
      } finally {
        report.print(console.out(), format);
        if (report.mayHaveChangedSecrets())
          undo.print(folders);
      }
      return report.isFullyImported() ? ExitCode.OK : ExitCode.CONFLICT;
    };
  }

  @FunctionalInterface
  private interface Upload {
    void send(InputStream file) throws IOException;
  }

  private static void read(Path file, Console console, String activity, Upload upload) throws IOException {
    try (InputStream in = new BufferedInputStream(Progress.openFile(file, console, activity))) {
      upload.send(in);
    }
  }

  private static void addChanges(TenantImportAnswer chunkResult, ImportReport report) {
    chunkResult.changes().stream().filter(TenantImportAnswer.Change::applied)
        .forEach(change -> report.addChange(change.what(), change.action()));
  }

  /** @param reported the warnings and differences so far, because several chunks can have the same one */
  private static void addToReport(TenantImportAnswer chunkResult, ImportReport report, Set<Object> reported,
      Console console) {
    if (chunkResult.number() == 0)
      console.notice("tenant " + chunkResult.tenant() + " as of " + chunkResult.position() + ", "
          + chunkResult.time().truncatedTo(ChronoUnit.SECONDS) + ", signed by " + chunkResult.logKey());
    chunkResult.warnings().stream().filter(reported::add).forEach(console::notice);
    // "There" counts what already existed in this cluster; notCarried() lists what was not imported unchanged.
    report.countVersions(chunkResult.versions(), chunkResult.versionsThere());
    report.countPolicies(chunkResult.policies(), chunkResult.policiesThere());
    addChanges(chunkResult, report);
    chunkResult.notCarried().stream()
        .filter(reported::add).forEach(omission -> report.skip(omission.what(), omission.why()));
  }
}
