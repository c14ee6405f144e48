package io.spike.nexus.journal;

import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.AccessRecordCrypto;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.segment.Section;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves audit records from the journal, this node's on-disk write-ahead buffer, into the replicated log: within a
 * second of their arrival, when the node closes, and after a crash as soon as the node is unsealed. Repeated reads wait
 * until their counts are due or requested. The log tracks
 * which records it has, so this task keeps no state and need not know the outcome of an attempt. Runs from construction
 * to {@link #close()}.
 *
 * <p>A problem with one tenant's records does not block other tenants. If the log can never accept records, it notes
 * that they are missing.
 */
public final class JournalTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(JournalTask.class);
  private static final Duration FLUSH_INTERVAL = Duration.ofMillis(800);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  /** How long to wait for a tenant's keys. Such a tenant gets no new records, so few are waiting. */
  private static final Duration MAX_WAIT_FOR_KEYS = Duration.ofHours(1);
  private static final int SYSTEM = 0;
  /** About what a section takes besides its records. */
  private static final int SECTION_BYTES = 200;

  private final Journal journal;
  private final EventStore store;
  private final LogWriter writer;
  private final InstantSource clock;
  private final String node;
  private final Caller self;
  private final RecordingMode.TenantModeLookup modes;
  /** Tenants whose keys are unavailable although this node is unsealed, and since when. */
  private final Map<Integer, Instant> keylessSince = new HashMap<>();
  /** Held while records are submitted. */
  private final ReentrantLock submitLock = new ReentrantLock();
  private final RunningTask running;
  private volatile long drainingUntil = System.nanoTime();
  /** The log has this process's committed counts up to this entry. */
  private volatile long countsSequence;
  /** Null once it has succeeded. Changed under {@link #submitLock}. */
  private volatile @Nullable Preparation preparation;

  /** Work that must see the log before it has any record of this process run. Repeated until it succeeds. */
  @FunctionalInterface
  public interface Preparation {
    void run(JournalTask task, Instant deadline) throws Exception;
  }

  public JournalTask(Journal journal, EventStore store, LogWriter writer, InstantSource clock, String node, String self,
      RecordingMode.TenantModeLookup modes) {
    this(journal, store, writer, clock, node, self, modes, (_, _) -> {});
  }

  /**
   * Starts immediately.
   *
   * @param node this node's name
   * @param self its SPIFFE ID
   */
  public JournalTask(Journal journal, EventStore store, LogWriter writer, InstantSource clock, String node, String self,
      RecordingMode.TenantModeLookup modes, Preparation preparation) {
    this.preparation = preparation;
    this.journal = journal;
    this.store = store;
    this.writer = writer;
    this.clock = clock;
    this.node = node;
    this.modes = modes;
    this.self = new Caller(self, "this node answered", "");
    // One second's records take about 0.1 s of CPU; on a virtual thread that would delay requests.
    this.running = PeriodicTask
        .every("journal", FLUSH_INTERVAL, () -> flush(false, () -> clock.instant().plus(FLUSH_TIMEOUT)))
        // Also below the floor, where removing a member waits for its records.
        .onlyWhen(store.sealManager()::isUnsealed).onPlatformThread().start();
  }

  /** Returns the tenants whose records must wait for their keys. */
  private Set<Integer> flush(boolean closesCounts, Supplier<Instant> deadline) throws Exception {
    submitLock.lockInterruptibly();
    try {
      Preparation pending = preparation;
      if (pending != null) {
        pending.run(this, deadline.get());
        preparation = null;
      }
      Set<Integer> repeating = journal.tenantsWithRepeats();
      repeating.forEach(store.accessRecords()::endBatch);
      if (closesCounts || journal.areCountsDue() || !repeating.stream().allMatch(this::countsRepeats)) {
        try {
          countRepeats();
        } catch (IOException e) {
          // On a full disk, this frees the space for the next attempt.
          var _ = flushFiles(deadline);
          throw e;
        }
      }
      return flushFiles(deadline);
    } finally {
      submitLock.unlock();
    }
  }

  private Set<Integer> flushFiles(Supplier<Instant> deadline) throws Exception {
    Set<Integer> blockedTenants = new HashSet<>();
    for (JournalFile file : journal.rollOver()) {
      flush(file, blockedTenants, deadline);
    }
    return blockedTenants;
  }

  /** Whether a tenant's repeated reads may wait for a count. A cluster that is frozen for a move may stop at any time. */
  boolean countsRepeats(int tenant) {
    LogState state = store.state();
    return state.requireCluster().featureLevel() >= FeatureLevel.COUNTED_REPEATS && !state.isFrozen()
        && modes.of(tenant) == RecordingMode.FOLDED && !isDraining();
  }

  private void countRepeats() throws IOException, Failure {
    Iterator<JournalFile> files = journal.endRepeats().iterator();
    while (files.hasNext()) {
      RepeatCounter counter = new RepeatCounter(store.accessRecords());
      List<JournalFile> counted = new ArrayList<>();
      while (files.hasNext() && !counter.isFull()) {
        JournalFile file = files.next();
        List<PendingRecord> repeats = file.read();
        repeats.forEach(counter::add);
        reportDamage(file, repeats.size());
        counted.add(file);
      }
      journal.replace(counted, counter.finish());
      // Only the newest counts may be missing from the disk after a machine crash.
      var _ = journal.rollOver();
    }
  }

  /** Commits the open counts, if there are any, and returns an entry up to which the log has them. */
  long closeCounts(Instant deadline) throws Exception {
    // Until its first flush, a node may have first reads of an earlier run, or may have lost its journal.
    if (preparation != null || journal.hasOpenCounts()) {
      flushNow(deadline);
    }
    return countsSequence;
  }

  /** Submits all pending records now, except those of sealed tenants, which every node reports as a gap. */
  void flushNow(Instant deadline) throws Exception {
    if (!store.sealManager().isUnsealed()) {
      throw new SealedException("this node is sealed");
    }
    // Without a quorum, the periodic flush holds the lock until its own, later deadline.
    if (!submitLock.tryLock(Duration.between(Instant.now(), deadline).toMillis(), TimeUnit.MILLISECONDS)) {
      throw new TimeoutException("an earlier flush of the journal has not finished");
    }
    try {
      if (flush(true, () -> deadline).stream().anyMatch(tenant -> stateOf(tenant) != Tenant.State.SEALED)) {
        throw new SealedException("this node lacks the keys of a tenant that has pending records");
      }
    } finally {
      submitLock.unlock();
    }
  }

  private Tenant.State stateOf(int tenant) {
    Tenant record = store.state().tenants().get(tenant);
    return record == null ? Tenant.State.ACTIVE : record.state();
  }

  /** Submits all pending records now, and stays {@linkplain #isDraining draining} for {@code period}. */
  void drain(Duration period, Instant deadline) throws Exception {
    drainingUntil = System.nanoTime() + period.toNanos();
    if (!flush(true, () -> deadline).isEmpty()) {
      throw new IOException("some records belong to a tenant whose keys are unavailable");
    }
  }

  /** Whether responses must wait for {@link #awaitCommit}. Ask after appending, so that a drain misses no record. */
  boolean isDraining() {
    return drainingUntil - System.nanoTime() > 0;
  }

  /**
   * Submits a file's records, each tenant independently.
   *
   * @param blockedTenants tenants with records pending in an earlier file, which a later record in the log would supersede;
   *     updated by this method
   */
  private void flush(JournalFile file, Set<Integer> blockedTenants, Supplier<Instant> deadline) throws Exception {
    List<PendingRecord> all = file.read();
    Map<Integer, List<PendingRecord>> byTenant = all.stream()
        .collect(Collectors.groupingBy(PendingRecord::tenant, TreeMap::new, Collectors.toList()));
    if (store.log().storage().enabled()) {
      flushTogether(
          byTenant.values().stream().filter(each -> !blockedTenants.contains(each.getFirst().tenant())).toList(),
          deadline);
    }
    List<PendingRecord> pending = new ArrayList<>();
    for (Map.Entry<Integer, List<PendingRecord>> ofTenant : byTenant.entrySet()) {
      List<PendingRecord> records = ofTenant.getValue();
      if (blockedTenants.contains(ofTenant.getKey()) || !tryFlush(records, deadline)) {
        blockedTenants.add(ofTenant.getKey());
        pending.addAll(records.subList(firstPending(records, 0), records.size()));
      }
    }
    byTenant.keySet().forEach(store.accessRecords()::endBatch);
    if (!pending.isEmpty() && pending.size() == all.size()) {
      return;
    }
    if (file.lastReplaced() >= 0) {
      countsSequence = store.state().sequence();
    }
    reportDamage(file, all.size());
    if (pending.isEmpty()) {
      journal.remove(file);
    } else {
      journal.retain(file, pending);
    }
  }

  /** Call before a file is deleted or rewritten, which discards its unreadable tail. */
  private void reportDamage(JournalFile file, int records) throws Failure {
    if (file.unreadableBytes() > 0) {
      reportLoss("what " + file.unreadableBytes() + " damaged bytes of a file held, behind " + records + " records",
          "the file is torn or damaged");
    }
  }

  /**
   * Submits the records of many tenants in shared entries. What this leaves is submitted tenant by tenant, which finds
   * the cause.
   */
  private void flushTogether(List<List<PendingRecord>> byTenant, Supplier<Instant> deadline) throws Exception {
    Deque<List<PendingRecord>> queue = new ArrayDeque<>(byTenant);
    try {
      while (!queue.isEmpty()) {
        List<AccessRecordCrypto.TenantRecords> sections = nextSections(queue);
        if (!sections.isEmpty() && writer.submitControlEntry(
            () -> store.accessRecords().buildBatchProposal(node, sections),
            deadline.get()) instanceof Outcome.Refused) {
          return;
        }
      }
    } catch (SealedException e) {
      LOG.debug("a tenant lost its keys during a flush: {}", e.getMessage());
    }
  }

  /** Takes what fits in one entry, at most one batch per tenant, and queues the rest again. */
  private List<AccessRecordCrypto.TenantRecords> nextSections(Deque<List<PendingRecord>> queue) {
    List<AccessRecordCrypto.TenantRecords> sections = new ArrayList<>();
    int room = AuditRecordBatch.MAX_BYTES;
    for (int left = Math.min(queue.size(), Section.MAX_PER_BATCH); left > 0 && room > 0; left--) {
      List<PendingRecord> records = queue.removeFirst();
      int next = firstPending(records, 0);
      List<byte[]> batch = next < records.size() && store.keys().isTenantLoaded(records.get(next).tenant())
          ? nextBatch(records, next, room)
          : List.of();
      if (!batch.isEmpty()) {
        PendingRecord first = records.get(next);
        sections.add(new AccessRecordCrypto.TenantRecords(first.tenant(), first.runId(), first.number(), batch));
        room -= SECTION_BYTES + batch.stream().mapToInt(record -> record.length + 2).sum();
        queue.addLast(records.subList(next + batch.size(), records.size()));
      }
    }
    return sections;
  }

  /** Submits one tenant's records in order. Returns false if some must wait for a reason specific to that tenant. */
  private boolean tryFlush(List<PendingRecord> records, Supplier<Instant> deadline) throws Exception {
    int tenant = records.getFirst().tenant();
    try {
      flush(records, deadline);
      keylessSince.remove(tenant);
      return true;
    } catch (SealedException e) {
      if (!store.sealManager().isUnsealed()) {
        throw e;
      }
      Instant since = keylessSince.computeIfAbsent(tenant, _ -> {
        LOG.warn("{} is still pending: {}", records.getFirst(), e.getMessage());
        return clock.instant();
      });
      Tenant.State state = stateOf(tenant);
      if (state == Tenant.State.SEALED
          || state != Tenant.State.ERASED && clock.instant().isBefore(since.plus(MAX_WAIT_FOR_KEYS))) {
        return false;
      }
      drop(records.subList(firstPending(records, 0), records.size()), "its tenant's keys did not open");
      keylessSince.remove(tenant);
      return true;
    }
  }

  private void flush(List<PendingRecord> records, Supplier<Instant> deadline) throws Exception {
    int next = 0;
    while ((next = firstPending(records, next)) < records.size()) {
      PendingRecord first = records.get(next);
      List<byte[]> batch = nextBatch(records, next, AuditRecordBatch.MAX_BYTES);
      if (batch.isEmpty()) {
        drop(List.of(first), "it does not open");
        next++;
        continue;
      }
      Outcome outcome = writer
          .submitControlEntry(() -> store.accessRecords().buildProposal(first.tenant(), self, node, first.runId(),
              first.number(), batch), deadline.get());
      if (firstPending(records, next) > next) {
        continue;
      }
      if (!isPermanentRejection(outcome)) {
        throw new IOException(first + " was rejected: " + outcome);
      }
      drop(records.subList(next, next + batch.size()), "the log refuses: " + outcome);
      next += batch.size();
    }
  }

  /** Whether the proposal can never be accepted: it is malformed, or the tenant is unknown after a restore. */
  private static boolean isPermanentRejection(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
        && (refused.refusal() instanceof Refusal.Malformed || refused.refusal() instanceof Refusal.TenantUnknown);
  }

  /**
   * Drops records of one tenant and process run. Later record numbers would show the gap, but there may be none, so the
   * loss is also recorded in the system tenant.
   */
  private void drop(List<PendingRecord> records, String reason) throws Failure {
    if (records.isEmpty()) {
      return;
    }
    PendingRecord first = records.getFirst();
    String lost = records.size() == 1 ? first.toString() : first + " to " + records.getLast().number();
    if (first.tenant() == SYSTEM) {
      LOG.error("{} will be missing from the audit log: {}", lost, reason);
    } else {
      reportLoss(lost, reason);
    }
  }

  /** Records in the system tenant that a node's pending records may be lost. */
  PendingRecord reportPossibleLoss(LostJournal lost, String reason) throws Failure {
    LOG.warn("{} may be missing from the audit log: {}", lost.text(), reason);
    return appendGap(lost.text(), reason);
  }

  private void reportLoss(String lost, String reason) throws Failure {
    LOG.error("{} will be missing from the audit log: {}", lost, reason);
    appendGap(lost, reason);
  }

  private PendingRecord appendGap(String lost, String reason) throws Failure {
    AccessRecord gap = new AccessRecord(self.spiffeId(), "record answers", lost, self.policy(), "",
        UUID.randomUUID().toString(), Clocks.nanos(clock), "lost: " + reason);
    return journal.appendIgnoringLimit(SYSTEM, store.accessRecords().encrypt("", gap).encrypted());
  }

  /** The first record from {@code next} on that is not in this node's view of the log. */
  private int firstPending(List<PendingRecord> records, int next) {
    if (next == records.size()) {
      return next;
    }
    AccessRecordProgress progress = store.log().accessRecordProgress(records.get(next).tenant(), node);
    int pending = next;
    while (pending < records.size() && progress.covers(records.get(pending).runId(), records.get(pending).number())) {
      pending++;
    }
    return pending;
  }

  /** The consecutive records from {@code next} on that fit in one entry, stopping at one that does not decrypt. */
  private List<byte[]> nextBatch(List<PendingRecord> records, int next, int maxBytes) {
    AuditRecordBatch batch = new AuditRecordBatch(modes.of(records.get(next).tenant()) == RecordingMode.FOLDED);
    for (int at = next; at < records.size() && !batch.isFull(maxBytes); at++) {
      PendingRecord record = records.get(at);
      if (at > next && !record.follows(records.get(at - 1))) {
        break;
      }
      try {
        batch.add(store.accessRecords().decrypt(record.tenant(), record.encrypted()));
      } catch (DecryptionException _) {
        break;
      }
    }
    return batch.records();
  }

  /**
   * Returns once a journaled record is in the log.
   *
   * @throws java.util.concurrent.TimeoutException if the deadline passes first; the record will be logged later
   */
  public void awaitCommit(PendingRecord record, Instant deadline) throws Exception {
    while (true) {
      // Read before checking, so that no later entry is missed.
      long next = store.state().sequence() + 1;
      if (store.log().accessRecordProgress(record.tenant(), node).covers(record.runId(), record.number())) {
        return;
      }
      running.wake();
      Await.on(store.log().await(next), deadline);
    }
  }

  /** Submits the remaining records if that is quick; otherwise the next start does. */
  @Override
  public void close() throws InterruptedException {
    if (!running.stop() || !store.sealManager().isUnsealed()) {
      return;
    }
    Instant deadline = clock.instant().plus(CLOSE_TIMEOUT);
    try {
      flush(true, () -> deadline);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("pending access records will be committed after the next start: {}", e.getMessage());
    }
  }
}
