package io.spike.nexus.inspect.query;

import io.spike.api.AuditGap;
import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;
import io.spike.api.Headers;
import io.spike.api.Limits;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.access.LoginPattern;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.journal.JournalDrain.ClosedCounts;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.PageCursors;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.segment.StorageState;
import io.spike.store.tenant.Tenant;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs audit queries against this node's {@linkplain AuditIndex index} of the audit records in the event log. Results
 * list their "gaps", the reasons why they may be incomplete. A caller confined to a tenant sees only that tenant.
 * Thread-safe.
 *
 * <p>A result includes every entry acknowledged before the query; while the index lags, the query fails as not ready.
 */
public final class AuditTrail {

  private static final Logger LOG = LoggerFactory.getLogger(AuditTrail.class);
  /** Records scanned per page, so that a query for a rare kind stays short. */
  private static final int MAX_SCANNED_RECORDS = 20_000;
  /** The same limit for queries that only count. */
  private static final int MAX_COUNTED_RECORDS = 100_000;
  /** How many entries an index may lag and still count as in use. */
  private static final int MAX_LAG = 1000;
  /** How long a query waits for a lagging index. */
  private static final int INDEX_WAIT_SECONDS = 2;

  /** For a result with reads that are only known to lie between two times. */
  public static final String CUT_COUNT_NOTE = "some repeated reads are recorded only with their first and last time, "
      + "and the time range begins or ends between those; all of them are counted";
  private static final String GROUPED_COUNT_NOTE = "some repeated reads are recorded only with their first and last "
      + "time, which are in different groups; all of them are counted at the last";
  private static final String REQUEST_ID_NOTE = "repeated reads that share a record keep only the first request ID; "
      + "search by --path and --actor, or in the audit stream";

  private final EventStore store;
  private final AuditIndex index;
  private final LogReader reader;
  private final Supplier<Collection<String>> members;
  private final Supplier<ClosedCounts> closeCounts;
  private final AuditCoverage coverage;

  /**
   * @param members supplies the names of the cluster's nodes
   * @param closeCounts makes them commit their open counts of repeated reads
   */
  public AuditTrail(EventStore store, AuditIndex index, LogReader reader, Supplier<Collection<String>> members,
      Supplier<ClosedCounts> closeCounts) {
    this.closeCounts = closeCounts;
    this.members = members;
    this.coverage = new AuditCoverage(store);
    this.store = store;
    this.index = index;
    this.reader = reader;
  }

  /** Computes a result from the index. */
  public interface Query<T> {
    T execute(IndexReader indexReader, ReadView view) throws Exception;
  }

  /** Queries an index that is at least as current as the state being read. Rejects point-in-time requests. */
  public <T> Result<T> run(Call call, Query<T> query) throws Exception {
    if (call.mode().asOf() != null) {
      throw Failure.badRequest("this audit query supports only the current state; run it without " + Headers.AS_OF
          + " and outside 'spike audit replay'");
    }
    return runAsOf(call, query);
  }

  /**
   * Like {@code run}, for an investigation that depends on how often or when secrets were read. It involves every node and
   * ends all counts, so everyday requests must not use it. The {@linkplain #gaps gaps} name the nodes that did not respond.
   *
   * @param after the page's cursor; only the first page commits the counts
   */
  public <T> Result<T> runWithOpenCounts(Call call, String after, Query<T> query) throws Exception {
    List<String> silentNodes = after.isEmpty() ? awaitOpenCounts(call.deadline()) : List.of();
    return run(call, (indexReader, view) -> {
      indexReader.setSilentNodes(silentNodes);
      return query.execute(indexReader, view);
    });
  }

  /** Brings all nodes' open counts of repeated reads into this node's log, and returns a gap if some did not respond. */
  public List<AuditGap> commitOpenCounts(Instant deadline) throws Exception {
    return AuditCoverage.silentNodeGaps(awaitOpenCounts(deadline));
  }

  private List<String> awaitOpenCounts(Instant deadline) throws Exception {
    ClosedCounts closed = closeCounts.get();
    if (closed.sequence() > store.state().sequence()) {
      reader.catchUpNow(deadline);
    }
    return closed.silentNodes();
  }

  /** Like {@code run}, for queries that take their time-dependent part from the view. */
  public <T> Result<T> runAsOf(Call call, Query<T> query) throws Exception {
    return reader.read(call, view -> execute(query, view, call.deadline()));
  }

  /** For work that outlasts its request or has none. The query authorizes what it returns. */
  public <T> T runAsNode(Query<T> query) throws Exception {
    Instant deadline = Call.deadlineFromNow();
    return execute(query, reader.latest(deadline), deadline);
  }

  private <T> T execute(Query<T> query, ReadView view, Instant deadline) throws Exception {
    long requiredSequence = view.state().sequence();
    Instant timeout = Instant.now().plusSeconds(INDEX_WAIT_SECONDS);
    int builds = index.rebuildCount();
    if (!index.await(requiredSequence, timeout.isBefore(deadline) ? timeout : deadline)) {
      throw Failure.notReady(Reason.LAGGING, "the audit index is being built: "
          + (requiredSequence - index.position()) + " entries remaining; retry later");
    }
    long packedUpTo = index.packedUpTo();
    T result;
    try {
      result = query.execute(index.newReader(), view);
      StorageState storage = store.log().storage();
      if (storage.packedUpTo() != packedUpTo && index.await(storage.revision(), timeout)) {
        // Records that were packed meanwhile may have been counted twice.
        result = query.execute(index.newReader(), view);
      }
    } catch (UncheckedIOException e) {
      if (index.isDamaged()) {
        throw Failure.notReady(Reason.LAGGING, "the audit index is corrupt and will be rebuilt; retry later");
      }
      throw e;
    }
    if (index.rebuildCount() != builds) {
      throw Failure.notReady(Reason.LAGGING, "the audit index was rebuilt during the query; retry");
    }
    return result;
  }

  /**
   * The number of the only tenant that the caller may see; null for all.
   *
   * @throws Failure if that tenant's records cannot be decrypted now, which would look like an empty result
   * @throws TenantClosedException if that is because it is sealed or erased
   */
  public @Nullable Integer visibleTenant(Call call, @Nullable String requested) throws Exception {
    Optional<String> callerTenant = call.principal().scope().map(Scope::tenant);
    if (callerTenant.isPresent() && requested != null && !callerTenant.get().equals(requested)) {
      call.permissions().deny("outside scope of tenant " + callerTenant.get());
    }
    String name = callerTenant.orElse(requested);
    if (name == null) {
      return null;
    }
    int number = store.tenants().number(name).orElseThrow(() -> Failure.notFound("there is no such tenant"));
    Tenant tenant = store.state().tenants().get(number);
    if (tenant != null) {
      TenantClosedException.requireKeys(tenant.state());
    }
    if (!store.keys().isTenantLoaded(number)) {
      throw Failure.notReady(Reason.SEALED,
          "this node does not have the tenant's keys yet; retry, or use another node");
    }
    return number;
  }

  /** Returns a page of matching records, or their count. */
  public Result<AuditPage> query(Call call, AuditQuery query, KnownCallers callers) throws Exception {
    Query<AuditPage> search = (indexReader, view) -> {
      ActorFilter actor = ActorFilter.of(query.actor(), callers, call.principal(), view, indexReader);
      AuditFilter filter = actor.applyTo(filter(visibleTenant(call, query.tenant()), query));
      requireKnownNode(query.node(), indexReader);
      Caller caller = call.permissions().authorize(view.state());
      Predicate<AccessRecord> isHidden = record -> query.hideOwnLookups() && OwnLookups.includes(caller, record);
      AuditPage page = query.groupBy().isEmpty()
          ? page(indexReader, filter, isHidden, query, view.state())
          : count(indexReader, filter, isHidden, query);
      return new AuditPage(page.records(), page.groups(), page.next(), page.first(), page.last(), null,
          actor.withGaps(page.gaps()), page.login(), page.notes());
    };
    // Open counts go into new entries. A filtered export, which queries old ones every second, must leave them open.
    boolean needsOpenCounts = filter(null, query).maySelectCounts()
        && (query.to() == 0 || query.to() > reader.read(call, view -> view.state().sequence()).value());
    return needsOpenCounts ? runWithOpenCounts(call, query.after(), search) : run(call, search);
  }

  private void requireKnownNode(String node, IndexReader indexReader) throws Failure {
    if (!node.isEmpty()) {
      Set<String> known = new TreeSet<>(members.get());
      known.addAll(indexReader.nodes());
      if (!known.contains(node)) {
        throw Failure.badRequest("node must be one of " + String.join(", ", known));
      }
    }
  }

  /** The gaps in a result built from the records that {@code filter} selects; call after reading the index. */
  public List<AuditGap> gaps(AuditFilter filter, IndexReader indexReader) {
    return coverage.gaps(filter, indexReader);
  }

  /** The same for a result built from uses and grants, which the summary keeps when their records are removed. */
  public List<AuditGap> gapsInUses(AuditFilter filter, IndexReader indexReader) {
    return coverage.gapsInUses(filter, indexReader);
  }

  /** The same for a result that depends on the operation and path of each denial. */
  public List<AuditGap> gapsIncludingDenialDetails(AuditFilter filter, IndexReader indexReader) {
    return coverage.gaps(filter, indexReader, true);
  }

  private static AuditFilter filter(@Nullable Integer tenant, AuditQuery query) {
    return AuditFilter.ALL.inTenant(tenant).onPath(query.path()).underPrefix(query.prefix())
        .withOperation(query.operation()).withOutcome(query.outcome()).withPolicy(query.policy())
        .withRequest(query.request()).onNode(query.node()).since(nanos(query.since())).until(nanos(query.until()))
        .from(query.from()).to(query.to())
        .byLogin(query.login().isEmpty() ? null : login -> LoginPattern.selects(query.login(), login));
  }

  public static long nanos(@Nullable Instant time) {
    return time == null ? 0 : Clocks.nanos(time);
  }

  private AuditPage page(IndexReader indexReader, AuditFilter filter, Predicate<AccessRecord> isHidden,
      AuditQuery query, LogState state) throws Failure {
    long limit = query.limit() == 0 ? Limits.MAX_AUDIT_RECORDS : query.limit();
    List<AuditRecord> records = new ArrayList<>();
    Set<String> notes = new TreeSet<>();
    IndexedRecord.Position last = indexReader.scan(filter, decodeCursor(query.after()), MAX_SCANNED_RECORDS, record -> {
      if (!isHidden.test(record.access())) {
        records.add(toAuditRecord(record));
        noteIfCut(filter, record.access(), notes);
      }
      return records.size() < limit;
    });
    if (records.isEmpty() && last == null && query.after().isEmpty() && !filter.request().isEmpty()
        && filter.maySelectCounts()) {
      notes.add(REQUEST_ID_NOTE);
    }
    return new AuditPage(records, List.of(), encodeCursor(last), firstSequence(filter, state),
        lastSequence(filter, state), null,
        gaps(filter, indexReader), query.login(), List.copyOf(notes));
  }

  private static void noteIfCut(AuditFilter filter, AccessRecord access, Set<String> notes) {
    if (access.isCountable() && filter.cuts(access.time(), access.lastTime())) {
      notes.add(CUT_COUNT_NOTE);
    }
  }

  /** Starts one entry before the requested range, to show that none is missing at its start. */
  private long firstSequence(AuditFilter filter, LogState state) {
    long before = filter.since() == 0 ? 1 : sequenceAt(filter.since() - 1, state);
    return Math.max(1, Math.max(before, filter.from()));
  }

  private long lastSequence(AuditFilter filter, LogState state) {
    long after = filter.until() == 0 ? state.sequence() : sequenceAt(filter.until() - 1, state) + 1;
    return Math.min(state.sequence(), filter.to() == 0 ? after : Math.min(after, filter.to()));
  }

  private long sequenceAt(long instant, LogState state) {
    return store.auditLog().newReader().sequenceAt(instant, state.sequence());
  }

  private AuditPage count(IndexReader indexReader, AuditFilter filter, Predicate<AccessRecord> isHidden,
      AuditQuery query) throws Failure {
    Map<String, Long> counts = new TreeMap<>();
    Set<String> notes = new TreeSet<>();
    IndexedRecord.Position last = indexReader.scan(filter, decodeCursor(query.after()), MAX_COUNTED_RECORDS, record -> {
      if (!isHidden.test(record.access())) {
        AccessRecord access = record.access();
        String group = groupKey(query.groupBy(), record, access.lastTime());
        counts.merge(group, (long) access.count(), Long::sum);
        noteIfCut(filter, access, notes);
        if (access.count() > 1 && access.isCountable()
            && !group.equals(groupKey(query.groupBy(), record, access.time()))) {
          notes.add(GROUPED_COUNT_NOTE);
        }
      }
      return true;
    });
    return new AuditPage(List.of(),
        counts.entrySet().stream().map(each -> new AuditPage.Group(each.getKey(), each.getValue())).toList(),
        encodeCursor(last), 0, 0, null, gaps(filter, indexReader), query.login(), List.copyOf(notes));
  }

  private String groupKey(String groupBy, IndexedRecord record, long time) {
    AccessRecord access = record.access();
    return switch (groupBy) {
      case "actor" -> access.actor();
      case "login" -> access.login();
      case "path" -> access.path();
      case "tenant" -> tenant(record);
      case "operation" -> access.operation();
      case "outcome" -> access.outcome().isEmpty() ? AuditFilter.DONE : access.outcome();
      case "policy" -> access.policy();
      case "node" -> record.node();
      case "day" -> Clocks.instant(time).toString().substring(0, "2026-01-02".length());
      case "hour" -> Clocks.instant(time).toString().substring(0, "2026-01-02T03".length()) + ":00Z";
      case "minute" -> Clocks.instant(time).toString().substring(0, "2026-01-02T03:04".length()) + "Z";
      default -> AuditQuery.ALL;
    };
  }

  /** When a secret's values were last read, without open counts; empty if never, or if the index lags or is unreadable. */
  public Optional<Instant> lastReadTime(String path) {
    if (!isCaughtUp()) {
      return Optional.empty();
    }
    try {
      return index.newReader().usesOf(path).stream().filter(use -> use.newestRecord().isRead())
          .map(use -> Clocks.instant(use.newestRecord().position().time())).max(Instant::compareTo);
    } catch (UncheckedIOException e) {
      LOG.warn("cannot determine when a secret was last read: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private boolean isCaughtUp() {
    return store.state().sequence() - index.position() < MAX_LAG;
  }

  /** Converts an indexed record to its API form. */
  public AuditRecord toAuditRecord(IndexedRecord record) {
    AccessRecord access = record.access();
    return new AuditRecord(new Position(store.state().position().clusterEpoch(), record.position().sequence()),
        record.position().ordinal(), Clocks.instant(access.time()), Clocks.instant(access.lastTime()), access.count(),
        tenant(record), access.actor(), access.operation(), access.path(), access.version(),
        access.policy(), access.outcome(), record.node(), access.request(), access.address(), access.presenter(),
        access.login(), record.recordKind(), Clocks.instantOrNull(access.keptUntil()));
  }

  private String tenant(IndexedRecord record) {
    return !record.targetTenant().isEmpty() && store.tenants().number(record.targetTenant()).isPresent()
        ? record.targetTenant()
        : store.tenants().name(record.tenant()).orElse("");
  }

  /** The page token, which must not reveal a record that the caller may not see. */
  public String encodeCursor(IndexedRecord.@Nullable Position last) {
    if (last == null) {
      return "";
    }
    byte[] bytes = ByteBuffer.allocate(8 + 8 + 4).putLong(last.time()).putLong(last.sequence()).putInt(last.ordinal())
        .array();
    return store.keys().cursors().encrypt(PageCursors.Purpose.AUDIT_RECORDS, bytes);
  }

  public IndexedRecord.@Nullable Position decodeCursor(String next) throws Failure {
    if (next.isEmpty()) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.wrap(store.keys().cursors().decrypt(PageCursors.Purpose.AUDIT_RECORDS, next)
        .orElseThrow(() -> Failure.badRequest("after must be the 'next' value from a previous response")));
    return new IndexedRecord.Position(bytes.getLong(), bytes.getLong(), bytes.getInt());
  }
}
