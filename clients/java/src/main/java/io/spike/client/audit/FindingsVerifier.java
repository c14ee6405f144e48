package io.spike.client.audit;

import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditSpan;
import io.spike.api.audit.AuditFindings;
import io.spike.api.audit.AuditFindings.Found;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies findings, the proof of an audit query's results: the enclosed range of log entries (the span) is valid, and
 * the listed records are exactly those that the query selects from it. Specified in docs/reference/verify.md, section "Findings".
 * Stateless and thread-safe.
 */
public final class FindingsVerifier {

  private static final int TENANT_CREATED = 16;
  /** Stands for every name that the query does not mention. */
  private static final String OTHER_NAME = "?";

  private FindingsVerifier() {}

  /**
   * The result of verifying findings.
   *
   * @param query the filter that was applied
   * @param found the listed records: all that are known to match, and none that is known not to
   * @param span the verified span
   * @param undecided unlisted records that may match: the log has their request ID only in blinded (unreadable) form,
   *     the file lacks their tenant's name, or they count repeated reads on both sides of the query's end
   */
  public record Proven(String query, Set<Found> found, SpanVerifier.Proven span, Set<Found> undecided) {

    /** Creates a result with no undecided records. */
    public Proven(String query, Set<Found> found, SpanVerifier.Proven span) {
      this(query, found, span, Set.of());
    }
  }

  /**
   * Verifies findings and returns what they prove.
   *
   * @param findings the output of {@code spike audit query --prove}
   * @throws UnprovenException if verification fails
   */
  public static Proven verify(byte[] findings, VerifierKey key) throws UnprovenException {
    AuditFindings decoded;
    try {
      decoded = Codecs.of(AuditFindings.class).decode(findings);
    } catch (BadMessageException e) {
      throw new UnprovenException("cannot parse the query proof: " + e.getMessage());
    }
    boolean isLegacyFormat = decoded.format().equals(AuditFindings.FORMAT);
    boolean isFormat3 = decoded.format().equals(AuditFindings.FORMAT_3);
    if (!isLegacyFormat && !isFormat3 && !decoded.format().equals(AuditFindings.FORMAT_2)) {
      throw new UnprovenException("this version does not support the format of the query proof");
    }
    SpanVerifier.Proven span = SpanVerifier.verify(decoded.span(), key);
    ProvenQuery query = ProvenQuery.parse(decoded.query(), isLegacyFormat);
    List<AuditSpan.Entry> entries = decoded.span().entries();
    query.requireCoveredBy(StoredEntry.read(entries.getFirst().entry()), StoredEntry.read(entries.getLast().entry()));
    Optional<String> onlyTenant = findOnlyTenant(decoded.span());
    if (span.tenant() != 0 && onlyTenant.filter(query::isLimitedTo).isEmpty()) {
      throw new UnprovenException(
          "the proof has only the records of tenant number " + span.tenant() + ", but the query is not limited to it");
    }
    Set<Found> listed = new HashSet<>();
    for (Found found : decoded.found()) {
      if (!listed.add(found)) {
        throw new UnprovenException(describe(found) + " is listed twice in the results");
      }
    }
    return new Proven(decoded.query(), Set.copyOf(listed), span,
        checkListedRecords(query, decoded.span(), listed, isFormat3));
  }

  /** The name of the tenant that a span is limited to, which a query over it must select. Does not verify the span. */
  public static Optional<String> findOnlyTenant(AuditSpan span) throws UnprovenException {
    return span.tenant() == 0 ? Optional.empty() : Optional.ofNullable(tenantNames(span, List.of()).get(span.tenant()));
  }

  /** Throws unless {@code listed} is what the query selects; gives the unlisted records for which that cannot be decided. */
  private static Set<Found> checkListedRecords(ProvenQuery query, AuditSpan span, Set<Found> listed, boolean isFormat3)
      throws UnprovenException {
    List<SpanRecord> records = new ArrayList<>();
    for (AuditSpan.Entry entry : span.entries()) {
      records.addAll(SpanRecord.of(entry, isFormat3));
    }
    Map<Long, String> names = tenantNames(span, records);
    Set<String> unprovenNames = new HashSet<>(query.tenantNames());
    unprovenNames.removeAll(names.values());
    unprovenNames.add(OTHER_NAME);
    Set<Found> unmatchedListed = new HashSet<>(listed);
    Set<Found> undecided = new HashSet<>();
    for (SpanRecord record : records) {
      String name = names.get(record.tenant());
      Set<String> possibleNames = name == null ? unprovenNames : Set.of(name);
      long matches = possibleNames.stream().filter(each -> query.selects(record, each)).count();
      if (matches == 0 || unmatchedListed.remove(record.position())) {
        continue;
      }
      if (matches == possibleNames.size() && !query.isUncertainOf(record)) {
        throw new UnprovenException(describe(record.position()) + " matches the query but is missing from the results");
      }
      undecided.add(record.position());
    }
    if (!unmatchedListed.isEmpty()) {
      throw new UnprovenException(
          "the results include " + describe(unmatchedListed.iterator().next()) + ", which does not match the query");
    }
    return Set.copyOf(undecided);
  }

  /**
   * Tenant names by number, taken from tenant creation entries and from reads, which are recorded in their secret's
   * tenant.
   */
  private static Map<Long, String> tenantNames(AuditSpan span, List<SpanRecord> records) throws UnprovenException {
    Map<Long, String> names = new HashMap<>();
    records.stream().filter(record -> record.operation().equals("secret get") && record.outcome().isEmpty())
        .forEach(read -> names.put(read.tenant(), SpanRecord.tenantOf(read.path())));
    for (AuditSpan.Entry entry : span.entries()) {
      learnName(entry.entry(), entry.parts(), names);
    }
    for (AuditSpan.Support support : span.support()) {
      learnName(support.entry(), support.parts(), names);
    }
    names.put(0L, "");
    return names;
  }

  private static void learnName(byte[] entry, List<OpenedPart> parts, Map<Long, String> names)
      throws UnprovenException {
    StoredEntry stored = StoredEntry.read(entry);
    Descriptor descriptor = stored.kind() == TENANT_CREATED ? BundleVerifier.verifiedDescriptor(parts, stored) : null;
    if (descriptor != null) {
      names.put(Integer.toUnsignedLong(stored.eventData().getInt()), descriptor.path());
    }
  }

  private static String describe(Found found) {
    return "record " + found.ordinal() + " of entry " + found.sequence();
  }
}
