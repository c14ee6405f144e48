package io.spike.nexus.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Change;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.move.ExportSource;
import io.spike.store.move.Inventory;
import io.spike.store.move.TenantChunk;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The import of one chunk: the rules for what may be written, which all kinds of item share, and the report. Not
 * thread-safe.
 */
final class ChunkImport {

  static final String CHANGED_HERE = "it differs, and was last changed in this cluster or by another import; make both sides equal by hand";
  static final String DELETED_HERE = "it was deleted in this cluster and is not created again; delete it in the source too, or create it here";
  static final String ONLY_HERE = "the source does not have it, and it was last changed in this cluster or by another import; delete it by hand if it is not needed";

  /** The destination can have any number of items in a chunk's range. */
  private static final int MAX_DIFFERENCES = 2000;
  private static final int CHANGE_ID_BYTES = 9;
  private static final int SYSTEM = 0;

  final EventStore store;
  final TenantChunk chunk;
  final ImportMark mark;
  /** Empty only if nothing is written. */
  final Optional<Integer> tenant;
  final Counter versions = new Counter();
  final Counter policies = new Counter();

  private final LogWriter writer;
  private final Call call;
  private final TenantImport.Options options;
  private final List<Loss> differences = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final List<String> unrevoked = new ArrayList<>();
  private long unlistedDifferences;

  ChunkImport(EventStore store, LogWriter writer, Call call, TenantChunk chunk, TenantImport.Options options) {
    this.store = store;
    this.writer = writer;
    this.call = call;
    this.chunk = chunk;
    this.options = options;
    this.mark = ImportMark.of(chunk.source());
    this.tenant = store.tenants().number(chunk.source().tenant());
  }

  /** How many items were imported, and how many already existed. */
  static final class Counter {
    long imported;
    long existing;
  }

  /** Writes one item. */
  @FunctionalInterface
  interface Write {
    void run() throws Exception;
  }

  String fullPath(String path) {
    return "tenants/" + chunk.source().tenant() + "/" + path;
  }

  Optional<Tenant> tenantRecord() {
    return tenant.map(store.state().tenants()::get);
  }

  boolean isPreparing() {
    return options.isPreparing();
  }

  boolean isAdding() {
    return options.isAdding();
  }

  Optional<Inventory.Range> range(Inventory.Section section) {
    return chunk.inventory().map(inventory -> inventory.ranges().get(section));
  }

  /** Those of this cluster's names that the chunk would contain if the source had them. */
  List<String> missingInSource(Inventory.Section section, Function<Integer, Stream<String>> local,
      Stream<String> exported) {
    Set<String> present = exported.collect(Collectors.toSet());
    return range(section).flatMap(range -> tenant.map(local).map(names -> names.filter(range::contains)
        .filter(name -> !present.contains(name)).distinct().sorted().toList())).orElse(List.of());
  }

  /** The entry's mark, if an import from this source wrote it. */
  Optional<ImportMark> markAt(long sequence) {
    return store.history().descriptor(sequence).flatMap(descriptor -> ImportMark.parse(descriptor.reason()))
        .filter(found -> found.source().equals(mark.source()));
  }

  /** @param sequence the entry that last wrote or deleted an item; 0 for none */
  Provenance provenanceAt(long sequence) {
    if (sequence == 0) {
      return Provenance.NEVER_WRITTEN;
    }
    return markAt(sequence).filter(found -> !found.isNewerThan(mark)).isPresent()
        ? Provenance.IMPORTED
        : Provenance.LOCAL;
  }

  /** The provenance of the newest entry that matches, among this one and the earlier ones of its stream. */
  Provenance provenanceOfLast(long sequence, Predicate<Event> matches) {
    return provenanceAt(entriesBackFrom(sequence).filter(entry -> matches.test(entry.event())).findFirst()
        .map(entry -> entry.header().sequence()).orElse(0L));
  }

  Stream<Entry> entriesBackFrom(long sequence) {
    return LongStream.iterate(sequence, at -> at != 0, at -> store.log().requireEntry(at).header().previousSequence())
        .mapToObj(store.log()::requireEntry);
  }

  void report(String what, String why) {
    if (differences.size() < MAX_DIFFERENCES) {
      differences.add(new Loss(what, why));
    } else {
      unlistedDifferences++;
    }
  }

  /** Names a policy that stays in force although it may grant more than the source does. */
  void addUnrevoked(String what) {
    if (unrevoked.size() < MAX_DIFFERENCES) {
      unrevoked.add(what);
    }
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  /** Adds something new. Returns false, with a report, if the log refuses it. */
  boolean add(String what, Write write) throws Exception {
    return !isAdding() || attempt(what, write);
  }

  /** Changes something that was {@link Provenance#IMPORTED} if that is approved, or else reports it. Returns whether it did. */
  boolean change(String what, String action, Write write) throws Exception {
    return change(what, action, false, write);
  }

  /** Likewise for a change that permanently removes a value or key. */
  boolean destroy(String what, String action, Write write) throws Exception {
    return change(what, action, true, write);
  }

  private boolean change(String what, String action, boolean destroys, Write write) throws Exception {
    String id = HexFormat.of().formatHex(
        Crypto.sha256(chunk.source().fileId(), String.join("\0", mark.source(), what, action).getBytes(UTF_8)), 0,
        CHANGE_ID_BYTES);
    boolean isApproved = !options.isDryRun() && options.approved().contains(id);
    if (!isApproved) {
      report(what,
          "it changed in the source; --prune" + (destroys ? " with --confirm-destroy" : "") + " will " + action);
    }
    boolean isApplied = isApproved && attempt(what, write);
    if (isApplied || changes.size() < MAX_DIFFERENCES) {
      changes.add(new Change(id, what, action, destroys, isApplied));
    }
    return isApplied;
  }

  private boolean attempt(String what, Write write) throws Exception {
    try {
      write.run();
      return true;
    } catch (RefusedException e) {
      report(what, switch (e.refusal()) {
        case Refusal.VersionConflict _,Refusal.StaleRevision _ ->
          "it was changed in this cluster during the import; import again";
        case Refusal.LimitReached _ ->
          "it exceeds a limit of the tenant or folder in this cluster; see 'spike tenant usage', raise the limit and import again";
        default -> throw e;
      });
      return false;
    } catch (Failure e) {
      if (e.code() != ErrorCode.TENANT_LIMIT_REACHED) {
        throw e;
      }
      report(what, String.valueOf(e.message()));
      return false;
    }
  }

  /** The same mutations, with the mark of this import. */
  List<Mutation> marked(List<Mutation> mutations) {
    return mutations.stream()
        .map(each -> Mutation.withReason(mark.appendTo(each.reason()), each.path(), each.command(), each.content()))
        .toList();
  }

  void awaitFeatureLevel(int level) throws Exception {
    writer.awaitFeatureLevel(level, call.deadline());
  }

  void write(Mutation mutation) throws Exception {
    submit(marked(List.of(mutation)));
  }

  /** Writes atomically, and returns the sequence of the last entry once this node has applied it. */
  long submit(List<Mutation> mutations) throws Exception {
    int number = tenant.orElseThrow();
    Command command = mutations.getFirst().command();
    // A retried request compares again, and may then need another write. So it must not repeat a request ID.
    Outcome.Accepted accepted = writer.write(call, UUID.randomUUID().toString(), mutations, view -> {
      Caller caller = call.permissions().authorize(view);
      if (command instanceof PolicyCommand.WritePolicy && OperatorLockout.isClosedToOperators(view, number)) {
        throw Failure.badRequest(OperatorLockout.POLICY_WRITE_DENIED);
      }
      boolean isSystemEntry = command instanceof TenantEvent.TenantChanged
          || command instanceof TenantEvent.CipherKeyImported;
      return new LogWriter.Authorized(isSystemEntry ? SYSTEM : number, caller,
          command instanceof PolicyCommand.DeletePolicy || command instanceof SecretCommand.DeleteVersions
              || command instanceof SecretCommand.DestroyVersions);
    });
    long last = accepted.sequence() + mutations.size() - 1;
    Await.on(store.log().await(last), call.deadline());
    return last;
  }

  TenantImportAnswer response() {
    List<Loss> all = new ArrayList<>(differences);
    if (unlistedDifferences > 0) {
      all.add(new Loss(unlistedDifferences + " more items after " + differences.getLast().what(),
          "resolve the listed ones and import again"));
    }
    ExportSource source = chunk.source();
    return new TenantImportAnswer(source.tenant(), source.logKey(),
        new Position(source.position().clusterEpoch(), source.position().sequence()), Clocks.instant(source.time()),
        HexFormat.of().formatHex(source.fileId()), chunk.number(), chunk.last(), versions.imported, versions.existing,
        policies.imported, policies.existing, all, chunk.history().length == 0 ? null : chunk.history(),
        List.copyOf(warnings), changes, unrevoked, chunk.inventory().isPresent(), null);
  }
}
