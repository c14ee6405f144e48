package io.spike.cli.audit;

import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.IncidentReport;
import io.spike.api.audit.AuditFindings;
import io.spike.api.audit.AuditFindings.Found;
import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.audit.BundleVerifier;
import io.spike.client.audit.BundleVerifier.Proven;
import io.spike.client.audit.FindingsVerifier;
import io.spike.client.audit.HistoryVerifier;
import io.spike.client.audit.IncidentReportVerifier;
import io.spike.client.audit.SpanVerifier;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;
import io.spike.client.audit.Witness;
import java.io.PrintStream;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike audit verify} command: verifies a proof file offline and prints its content. The file covers one log
 * entry (a bundle), a range of entries (a span), a query's results (findings) or all entries of a tenant (a history).
 * The verifiers call an entry {@code closed} if retention or tenant erasure removed its records.
 */
public final class AuditVerify implements Verb {

  private static final String ACCEPT_REMOVED = "--removed";
  /** Format names without their version, which the verifiers check. */
  private static final String ANY_HISTORY = "spike-audit-history/";
  private static final String ANY_SPAN = "spike-audit-span/";

  @Override
  public Command command() {
    return ProofFiles.withWitnessKey(ProofFiles.withLogKey(Command.named("verify", "<bundle>",
        "Verify a proof from 'audit prove', 'audit query --prove' or 'tenant import --history', or an incident's report.",
        "Works offline with only the log's public key, and prints the verified contents.",
        "Exits with 8 if the proof is invalid or the given witness has not signed it." + "\n\nExample:"
            + "\n  spike audit verify entry.json --log-key @log.key")
        .with(Flag.toggle("accept records that were provably removed by retention, the size limit or tenant erasure",
            ACCEPT_REMOVED))));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String file = parsed.arguments(1, 1).getFirst();
    VerifierKey key = ProofFiles.logKey(parsed, "verify");
    Witness witness = ProofFiles.witness(parsed);
    PrintStream out = console.out();
    try {
      if (ProofFiles.fileHasFormat(ANY_HISTORY, file)) {
        verifyHistory(file, key, witness, parsed, out);
        return ExitCode.OK;
      }
      byte[] proof = ProofFiles.read(file);
      if (ProofFiles.hasFormat(ANY_HISTORY, proof))
        throw CommandException
            .usage("'" + file + "' is not a regular file; save the history to a file first, because it is read twice.");
      boolean isLegacyFormat = ProofFiles.hasFormat(AuditFindings.FORMAT, proof);
      if (ProofFiles.hasFormat(IncidentReport.FORMAT, proof) || ProofFiles.hasFormat("<html", proof)) {
        print(out, IncidentReportVerifier.verify(proof, key), witness);
      } else if (isLegacyFormat || ProofFiles.hasFormat(AuditFindings.FORMAT_2, proof)
          || ProofFiles.hasFormat(AuditFindings.FORMAT_3, proof)) {
        FindingsVerifier.Proven findings = FindingsVerifier.verify(proof, key);
        requireNoRemovals("span", findings.span().closed(), parsed);
        String cosignature = verifyCosignature(witness, findings.span().head());
        printLine(out, "Query", findings.query().isEmpty() ? "all" : findings.query());
        printLine(out, "Found", findings.found().size() + ", marked * among all records in the range");
        print(out, findings.span(), found -> findings.found().contains(found)
            ? " *"
            : findings.undecided().contains(found) ? " ?" : "");
        printLine(out, "Witness", cosignature);
        if (!findings.undecided().isEmpty()) {
          printLine(out, "Undecided", findings.undecided().size()
              + ", marked ?: they may also match, but the file lacks their request ID or tenant name, or they end after --until");
          // Older versions could not put the names of tenants into the file.
          return isLegacyFormat ? ExitCode.OK : ExitCode.INCOMPLETE;
        }
      } else if (ProofFiles.hasFormat(ANY_SPAN, proof)) {
        SpanVerifier.Proven span = SpanVerifier.verify(proof, key);
        requireNoRemovals("span", span.closed(), parsed);
        String cosignature = verifyCosignature(witness, span.head());
        print(out, span, _ -> "");
        printLine(out, "Witness", cosignature);
      } else {
        Proven entry = BundleVerifier.verify(proof, key);
        String cosignature = verifyCosignature(witness, entry.head());
        print(out, entry);
        printLine(out, "Witness", cosignature);
      }
      return ExitCode.OK;
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Verification failed: " + e.getMessage() + ".");
    }
  }

  /**
   * Rejects a proof that lacks records, unless {@code --removed} is given. The verifier has checked that the log itself
   * removed them, but the proof is no longer complete.
   */
  private static void requireNoRemovals(String what, long removed, ParsedArguments parsed) throws CommandException {
    if (removed > 0 && !parsed.has(ACCEPT_REMOVED))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "Verification failed: the " + what + " lacks the records of " + removed
              + " of its entries, which were removed by retention or tenant erasure. Use " + ACCEPT_REMOVED
              + " to accept this.");
  }

  /** The witness's name and signing time; null if no witness is required. */
  private static @Nullable String verifyCosignature(@Nullable Witness witness, String checkpoint)
      throws UnprovenException {
    return witness == null ? null : witness.name() + ", " + witness.signed(checkpoint);
  }

  /** Reads the history twice: it may not fit in memory, and nothing is printed until all of it is verified. */
  private static void verifyHistory(String file, VerifierKey key, @Nullable Witness witness, ParsedArguments parsed,
      PrintStream out)
      throws CommandException, UnprovenException {
    HistoryVerifier.Proven proven = verifyHistory(file, key, _ -> {});
    requireNoRemovals("history", proven.closed(), parsed);
    if (proven.removed() > 0 && !parsed.has(ACCEPT_REMOVED))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "Verification failed: retention or the size limit removed "
              + proven.removed() + " log entries, which may have held reads and denials of this tenant. Use "
              + ACCEPT_REMOVED + " to accept this.");
    String cosignature = verifyCosignature(witness, proven.head());
    printLine(out, "Log", proven.log());
    printLine(out, "Tenant",
        "number " + proven.tenant() + ", all " + proven.entries() + " entries, under a signed checkpoint of "
            + proven.size() + " entries");
    printRemoved(out, proven.closed());
    if (proven.removed() > 0)
      printLine(out, "Removed", proven.removed() + " other log entries, which may have held its reads and denials");
    verifyHistory(file, key, each -> print(out, each, _ -> ""));
    printLine(out, "Witness", cosignature);
  }

  private static HistoryVerifier.Proven verifyHistory(String file, VerifierKey key,
      Consumer<SpanVerifier.Numbered> each)
      throws CommandException, UnprovenException {
    return ProofFiles.readWith(file, in -> HistoryVerifier.verify(in, key, each));
  }

  private static void print(PrintStream out, SpanVerifier.Proven span, Function<Found, String> marks) {
    printLine(out, "Log", span.log());
    printLine(out, "Entries",
        span.first() + " to " + span.last() + ", complete, under a signed checkpoint of " + span.size() + " entries");
    if (span.tenant() != 0)
      printLine(out, "Tenant", "number " + span.tenant() + " only; the proof does not cover other tenants' records");
    printRemoved(out, span.closed());
    span.records().forEach(each -> print(out, each, marks));
  }

  private static void print(PrintStream out, IncidentReportVerifier.Proven proven, @Nullable Witness witness)
      throws UnprovenException {
    String cosignature = verifyCosignature(witness, proven.steps().getFirst().head());
    printLine(out, "Log", proven.steps().getFirst().log());
    printLine(out, "Signed", proven.report().created() + ", for position " + proven.report().scanned());
    printLine(out, "Statement", IncidentPrinter.headline(proven.incident(), proven.report().checklist().counts()));
    for (Proven step : proven.steps()) {
      printLine(out, "Proved", step.sequence() + "  " + step.record().time() + "  "
          + (step.login().isEmpty() ? step.record().actor() : step.login()) + "  " + step.record().reason());
    }
    printLine(out, "Witness", cosignature);
  }

  private static void printRemoved(PrintStream out, long removed) {
    if (removed > 0)
      printLine(out, "Closed", removed + " of them had their records removed");
  }

  private static void print(PrintStream out, SpanVerifier.Numbered each, Function<Found, String> marks) {
    AuditRecord record = each.record();
    String mark = marks.apply(new Found(each.sequence(), each.ordinal()));
    printLine(out, each.sequence() + mark, Stream
        .of(record.time(), record.kind(), record.operation(), record.path(),
            record.version() == 0 ? "" : "v" + record.version(), each.policyText(), record.actor(),
            each.login().isEmpty() ? "" : "(login " + each.login() + ")", record.policy(),
            record.reason())
        .filter(text -> text != null && !text.isEmpty()).collect(Collectors.joining("  ")));
  }

  private static void print(PrintStream out, Proven proven) {
    AuditRecord record = proven.record();
    printLine(out, "Log", proven.log());
    printLine(out, "Entry", proven.sequence() + ", under a signed checkpoint of " + proven.size() + " entries");
    printLine(out, "Time", record.time());
    printLine(out, "Kind", record.kind());
    printLine(out, "Tenant", Long.toString(record.tenant()));
    printLine(out, "Version", record.version() == 0 ? "" : Long.toString(record.version()));
    printLine(out, "Actor", record.actor());
    printLine(out, "Login", proven.login());
    printLine(out, "Path", record.path());
    printLine(out, "Policy", record.policy());
    printLine(out, "Reason", record.reason());
    printLine(out, "Address", record.address());
    printLine(out, "Operation", record.operation());
  }

  /** Prints nothing if there is no value. */
  private static void printLine(PrintStream out, String name, @Nullable String value) {
    if (value == null || value.isEmpty())
      return;
    out.println(name + " ".repeat(Math.max(2, 11 - name.length())) + value);
  }
}
