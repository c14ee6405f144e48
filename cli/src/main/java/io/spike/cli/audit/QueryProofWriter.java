package io.spike.cli.audit;

import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditFindings;
import io.spike.api.wire.Codecs;
import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.Audit;
import io.spike.client.SpikeClient;
import io.spike.client.audit.FindingsVerifier;
import io.spike.client.audit.ProvenQuery;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes an audit query's results to a file, with a Merkle proof of the whole log range that the query covers (a span),
 * so that an offline verifier can check that no matching record was left out.
 */
final class QueryProofWriter {

  /** Per file. */
  private static final int MAX_ENTRIES = 1000;
  /** The outcome of placeholders for missing records, which a proof cannot refer to. */
  private static final String MISSING_OUTCOME = "missing";

  private QueryProofWriter() {}

  /**
   * Finds all matching records and writes their proof.
   *
   * @param gaps collects omissions from the result
   * @return the records, newest first
   */
  static List<AuditRecord> write(SpikeClient client, AuditQuery query, AuditGapCollector gaps, QueryProgress progress,
      WitnessCosigner cosigner, String file, Console console) throws CommandException {
    if (OutputTarget.isStandardOutput(file))
      throw CommandException.usage("the proof cannot share standard output with the records; name a file.");
    Audit audit = client.audit().onGap(gaps).onPage(progress);
    AuditPage page = audit.page(query);
    long first = page.first();
    long last = page.last();
    requireProvableRange(first, last);
    List<AuditRecord> records = new ArrayList<>(page.records());
    if (!page.next().isEmpty())
      audit.query(query.after(page.next()), records::add);
    // A record can reach the log later than its timestamp.
    for (AuditRecord record : records) {
      first = Math.min(first, record.position().sequence());
      last = Math.max(last, record.position().sequence());
    }
    if (last - first >= MAX_ENTRIES && last > page.last())
      throw CommandException
          .usage("some matching reads reached the log only in entry " + last + ", as a count of repeats."
              + " A proof is limited to " + MAX_ENTRIES + " entries, so prove entries " + first + " to " + last
              + " in several parts, with --from and --to.");
    requireProvableRange(first, last);
    if (last > page.last()) {
      // The range now includes entries that arrived during the search, whose records the search missed.
      records.clear();
      audit.query(narrow(query, query.tenant(), last), records::add);
    }
    AuditQuery proven = query;
    List<AuditRecord> listed = records;
    Instant until = query.until();
    if (until != null && records.stream().anyMatch(record -> !record.last().isBefore(until))) {
      // Verifiers select a count by its last time.
      proven = narrow(query, query.tenant(), last).toBuilder().until(null).build();
      listed = new ArrayList<>();
      audit.query(proven, listed::add);
      console
          .notice("a count of repeated reads ends after --until, so the proof lists all matches up to entry " + last);
    }
    long begin = first;
    long end = last;
    AuditSpan span = cosigner.cosign(client, () -> client.reports().span(begin, end), AuditSpan::checkpoint,
        AuditSpan::withCheckpoint);
    List<AuditFindings.Found> found = listed.stream().filter(record -> !record.outcome().equals(MISSING_OUTCOME))
        .map(record -> new AuditFindings.Found(record.position().sequence(), record.ordinal())).toList();
    byte[] proofJson = encode(ProvenQuery.text(limitToTenant(proven, span), end), found, span, client);
    int undecidedCount = verifyProof(proofJson, client, query).undecided().size();
    ProofFiles.write(file, proofJson, console);
    if (undecidedCount > 0)
      console.notice("'spike audit verify' will exit with " + ExitCode.INCOMPLETE + ": it cannot decide whether "
          + undecidedCount
          + " other records match, because the log stores the request IDs of writes only in blinded form");
    if (until != null)
      console.notice("accesses just before --until may be recorded after the entries in the file; use a later "
          + "--until to include them");
    return records;
  }

  /** Prefers the format that released verifiers know, and whose rules released servers follow. */
  private static byte[] encode(String query, List<AuditFindings.Found> found, AuditSpan span, SpikeClient client) {
    byte[] format2 = Codecs.of(AuditFindings.class)
        .encode(new AuditFindings(AuditFindings.FORMAT_2, query, found, span));
    try {
      FindingsVerifier.verify(format2, VerifierKey.parse(client.logKey()));
      return format2;
    } catch (UnprovenException _) {
      return Codecs.of(AuditFindings.class).encode(new AuditFindings(AuditFindings.FORMAT_3, query, found, span));
    }
  }

  /** The server confines the queries of a tenant's pilot or auditor implicitly; a proof must state it. */
  private static AuditQuery limitToTenant(AuditQuery query, AuditSpan span) throws CommandException {
    try {
      return FindingsVerifier.findOnlyTenant(span).map(tenant -> narrow(query, tenant, query.to())).orElse(query);
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "Verification failed: " + e.getMessage() + ".");
    }
  }

  private static AuditQuery narrow(AuditQuery query, @Nullable String tenant, long last) {
    return query.toBuilder().tenant(tenant).to(last).after("").limit(0).groupBy("").build();
  }

  /** A file that verifiers would reject is not written. */
  private static FindingsVerifier.Proven verifyProof(byte[] proofJson, SpikeClient client, AuditQuery query)
      throws CommandException {
    try {
      return FindingsVerifier.verify(proofJson, VerifierKey.parse(client.logKey()));
    } catch (UnprovenException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "The result cannot be proven: " + e.getMessage() + ". "
          + (query.policy().contains("/")
              ? "A proof cannot tell a tenant's policy from a system policy of the same name: use --tenant with the plain name."
              : "Retry after all nodes are upgraded to this version, or prove the entries with 'spike audit "
                  + "prove FIRST LAST'."));
    }
  }

  private static void requireProvableRange(long first, long last) throws CommandException {
    if (last < first)
      throw CommandException.usage("the query covers no log entries, so there is nothing to prove; widen its range.");
    if (last - first >= MAX_ENTRIES)
      throw CommandException.usage("the query covers " + (last - first + 1) + " log entries (" + first + " to " + last
          + "), but a proof is limited to " + MAX_ENTRIES
          + "; narrow it with --since and --until, or with --from and --to.");
  }
}
