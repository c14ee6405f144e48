package io.spike.client.audit;

import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditFindings;
import io.spike.api.AuditFindings.Found;
import io.spike.api.AuditSpan;
import io.spike.api.wire.AuditCodecs;
import io.spike.api.wire.BadMessageException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Verifies findings by docs/verify.md, section "Findings": their span, and that the records they list are those that their
 * query selects from it. Stateless and thread-safe.
 */
public final class FindingsVerifier {

  private static final int TENANT_CREATED = 16;
  /** Stands for every name that the query does not mention. */
  private static final String OTHER_NAME = "?";

  private FindingsVerifier() {}

  /**
   * What is proven, and what is not.
   *
   * @param query the filter that was applied
   * @param found the records that the findings list: all that are known to match, and none that is known not to
   * @param span proven
   * @param undecided records that are not listed and may match: their request id is blinded, or the file lacks their tenant's name
   */
  public record Proven(String query, Set<Found> found, SpanVerifier.Proven span, Set<Found> undecided) {

    /** With nothing undecided. */
    public Proven(String query, Set<Found> found, SpanVerifier.Proven span) {
      this(query, found, span, Set.of());
    }
  }

  /**
   * What findings prove.
   *
   * @param findings as {@code spike audit query --prove} wrote them
   * @throws UnprovenException when they prove nothing, with one sentence that says why
   */
  public static Proven verify(byte[] findings, VerifierKey key) throws UnprovenException {
    AuditFindings read;
    try {
      read = AuditCodecs.FINDINGS.decode(findings);
    } catch (BadMessageException e) {
      throw new UnprovenException("the findings cannot be read: " + e.getMessage());
    }
    boolean old = read.format().equals(AuditFindings.FORMAT);
    if (!old && !read.format().equals(AuditFindings.FORMAT_2)) {
      throw new UnprovenException("the findings are not of the form that this version knows");
    }
    SpanVerifier.Proven span = SpanVerifier.verify(read.span(), key);
    ProvenQuery query = ProvenQuery.parse(read.query(), old);
    List<AuditSpan.Entry> entries = read.span().entries();
    query.requireCoveredBy(StoredEntry.read(entries.getFirst().entry()), StoredEntry.read(entries.getLast().entry()));
    Set<Found> listed = new HashSet<>();
    for (Found found : read.found()) {
      if (!listed.add(found)) {
        throw new UnprovenException(describe(found) + " is said to be found twice");
      }
    }
    return new Proven(read.query(), Set.copyOf(listed), span, recompute(query, read.span(), listed));
  }

  /** Throws unless {@code listed} is what the query selects; gives the unlisted records for which that cannot be decided. */
  private static Set<Found> recompute(ProvenQuery query, AuditSpan span, Set<Found> listed) throws UnprovenException {
    List<SpanRecord> records = new ArrayList<>();
    for (AuditSpan.Entry entry : span.entries()) {
      records.addAll(SpanRecord.of(entry));
    }
    Map<Long, String> names = tenantNames(span, records);
    Set<String> unproven = new HashSet<>(query.tenantNames());
    unproven.removeAll(names.values());
    unproven.add(OTHER_NAME);
    Set<Found> surplus = new HashSet<>(listed);
    Set<Found> undecided = new HashSet<>();
    for (SpanRecord record : records) {
      String name = names.get(record.tenant());
      Set<String> possible = name == null ? unproven : Set.of(name);
      long matches = possible.stream().filter(each -> query.selects(record, each)).count();
      if (matches == 0 || surplus.remove(record.place())) {
        continue;
      }
      if (matches == possible.size() && !query.needsBlindedRequest(record)) {
        throw new UnprovenException(describe(record.place()) + " matches the query, but is not listed as found");
      }
      undecided.add(record.place());
    }
    if (!surplus.isEmpty()) {
      throw new UnprovenException("the query does not select " + describe(surplus.iterator().next())
          + ", which is said to be found");
    }
    return Set.copyOf(undecided);
  }

  /** By number: from the entries that created tenants, and from reads, which are recorded in their secret's tenant. */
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
    Descriptor said = stored.kind() == TENANT_CREATED ? BundleVerifier.descriptor(parts, stored) : null;
    if (said != null) {
      names.put(Integer.toUnsignedLong(stored.facts().getInt()), said.path());
    }
  }

  private static String describe(Found found) {
    return "record " + found.ordinal() + " of entry " + found.sequence();
  }
}
