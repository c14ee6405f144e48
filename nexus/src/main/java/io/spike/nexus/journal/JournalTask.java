package io.spike.nexus.journal;

import io.spike.store.tenant.Tenant;
import io.spike.nexus.call.Failure;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.Writer;
import io.spike.store.EventStore;
import io.spike.store.SealedException;
import io.spike.store.audit.AccessHead;
import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings what waits in the journal into the log: at latest a second after it came, when the node closes, and after a crash as
 * soon as the next start has its keys. The log says itself how far it has the records, so nothing is remembered here, and what
 * became of an attempt need not be known. Runs from construction to {@link #close()}.
 *
 * <p>What cannot be brought for a reason of its tenant's holds up no other tenant's. Where the log will never take it, the log says that
 * it is missing.
 */
public final class JournalTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(JournalTask.class);
  private static final Duration BETWEEN = Duration.ofMillis(800);
  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final Duration CLOSE_DEADLINE = Duration.ofSeconds(2);
  /** Such a tenant gets no further records, so few wait; but they must not do so for ever. */
  private static final Duration TIMEOUT_WITH_KEYS = Duration.ofHours(1);
  private static final int SYSTEM = 0;

  private final Journal journal;
  private final EventStore store;
  private final Writer writer;
  private final InstantSource clock;
  private final String node;
  private final Caller self;
  private final RecordingMode.OfTenant modes;
  /** Tenants whose keys are not open although this node has its own, and since when. */
  private final Map<Integer, Instant> closed = new HashMap<>();
  private final RunningTask running;

  /**
   * Starts at once.
   *
   * @param node this node's name
   * @param self its SPIFFE ID
   */
  public JournalTask(Journal journal, EventStore store, Writer writer, InstantSource clock, String node, String self,
      RecordingMode.OfTenant modes) {
    this.journal = journal;
    this.store = store;
    this.writer = writer;
    this.clock = clock;
    this.node = node;
    this.modes = modes;
    this.self = new Caller(self, "this node answered", "");
    // A second's records are a tenth of a second's work: on a virtual thread requests would wait for it.
    this.running = PeriodicTask.every("journal", BETWEEN, () -> bring(() -> clock.instant().plus(DEADLINE)))
        .when(RunCondition.withKeys(store)).asHeavy().start();
  }

  private void bring(Supplier<Instant> deadline) throws Exception {
    Set<Integer> behind = new HashSet<>();
    for (JournalFile file : journal.ended()) {
      bring(file, behind, deadline);
    }
  }

  /**
   * Each tenant's records go on by themselves.
   *
   * @param behind tenants of which records wait in an earlier file: a later one in the log would stand for them; grows
   */
  private void bring(JournalFile file, Set<Integer> behind, Supplier<Instant> deadline) throws Exception {
    List<Waiting> all = file.read();
    Map<Integer, List<Waiting>> byTenant = all.stream()
        .collect(Collectors.groupingBy(Waiting::tenant, TreeMap::new, Collectors.toList()));
    List<Waiting> left = new ArrayList<>();
    for (Map.Entry<Integer, List<Waiting>> ofTenant : byTenant.entrySet()) {
      List<Waiting> records = ofTenant.getValue();
      if (behind.contains(ofTenant.getKey()) || !areBrought(records, deadline)) {
        behind.add(ofTenant.getKey());
        left.addAll(records.subList(firstLeft(records, 0), records.size()));
      }
    }
    if (!left.isEmpty() && left.size() == all.size()) {
      return;
    }
    // Neither leaves anything of what could not be read.
    if (file.unread() > 0) {
      tell("what " + file.unread() + " damaged bytes of a file held, behind " + all.size() + " records",
          "the file is torn or damaged");
    }
    if (left.isEmpty()) {
      journal.remove(file);
    } else {
      journal.keep(file, left);
    }
  }

  /** Records of one tenant, in their order; whether none of them has to wait for something of that tenant alone. */
  private boolean areBrought(List<Waiting> records, Supplier<Instant> deadline) throws Exception {
    int tenant = records.getFirst().tenant();
    try {
      bring(records, deadline);
      closed.remove(tenant);
      return true;
    } catch (SealedException e) {
      if (!store.isUnsealed()) {
        throw e;
      }
      Instant since = closed.computeIfAbsent(tenant, _ -> {
        LOG.warn("{} waits: {}", records.getFirst(), e.getMessage());
        return clock.instant();
      });
      Tenant record = store.state().tenants().get(tenant);
      Tenant.State state = record == null ? Tenant.State.ACTIVE : record.state();
      if (state == Tenant.State.SEALED
          || state != Tenant.State.ERASED && clock.instant().isBefore(since.plus(TIMEOUT_WITH_KEYS))) {
        return false;
      }
      lose(records.subList(firstLeft(records, 0), records.size()), "its tenant's keys did not open");
      closed.remove(tenant);
      return true;
    }
  }

  private void bring(List<Waiting> records, Supplier<Instant> deadline) throws Exception {
    int next = 0;
    while ((next = firstLeft(records, next)) < records.size()) {
      Waiting first = records.get(next);
      List<byte[]> frame = frame(records, next);
      if (frame.isEmpty()) {
        lose(List.of(first), "it does not open");
        next++;
        continue;
      }
      Outcome outcome = writer.control(() -> store.accesses().propose(first.tenant(), self, node, first.start(),
          first.number(), frame), deadline.get());
      if (firstLeft(records, next) > next) {
        continue;
      }
      if (!isFinal(outcome)) {
        throw new IOException(first + " was not taken: " + outcome);
      }
      lose(records.subList(next, next + frame.size()), "the log refuses: " + outcome);
      next += frame.size();
    }
  }

  /** Whether the same proposal will never be taken: it is not one, or the log knows no such tenant (it was restored). */
  private static boolean isFinal(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
        && (refused.refusal() instanceof Refusal.Malformed || refused.refusal() instanceof Refusal.TenantUnknown);
  }

  /**
   * Gives up records of one tenant and start. Where later ones follow, their numbers show the gap; since none may, the system
   * tenant's records tell of it.
   */
  private void lose(List<Waiting> records, String why) throws Failure {
    if (records.isEmpty()) {
      return;
    }
    Waiting first = records.getFirst();
    String lost = records.size() == 1 ? first.toString() : first + " to " + records.getLast().number();
    if (first.tenant() == SYSTEM) {
      LOG.error("{} will be missing in the log: {}", lost, why);
    } else {
      tell(lost, why);
    }
  }

  private void tell(String lost, String why) throws Failure {
    LOG.error("{} will be missing in the log: {}", lost, why);
    AccessRecord gap = new AccessRecord(self.spiffeId(), "record answers", lost, self.policy(), "",
        UUID.randomUUID().toString(), Clocks.nanos(clock), "lost: " + why);
    journal.appendAnyway(SYSTEM, store.accesses().encrypt("", gap).encrypted());
  }

  /** The first of them from {@code next} on that the log does not have, as this node knows. */
  private int firstLeft(List<Waiting> records, int next) {
    if (next == records.size()) {
      return next;
    }
    AccessHead head = store.log().accesses(records.get(next).tenant(), node);
    int left = next;
    while (left < records.size() && head.covers(records.get(left).start(), records.get(left).number())) {
      left++;
    }
    return left;
  }

  /** The records from {@code next} on that follow each other, up to one that does not open, and as many as one entry takes. */
  private List<byte[]> frame(List<Waiting> records, int next) {
    Frame frame = new Frame(modes.of(records.get(next).tenant()) == RecordingMode.FOLDED);
    for (int at = next; at < records.size() && !frame.isFull(); at++) {
      Waiting record = records.get(at);
      if (at > next && !record.follows(records.get(at - 1))) {
        break;
      }
      try {
        frame.add(store.accesses().decrypt(record.tenant(), record.encrypted()));
      } catch (UnopenableException _) {
        break;
      }
    }
    return frame.records();
  }

  /**
   * Returns once the log has a record that the journal has.
   *
   * @throws java.util.concurrent.TimeoutException when it does not by the deadline; it will have it later
   */
  public void bringNow(Waiting record, Instant deadline) throws Exception {
    while (true) {
      // Before the look: what comes after it must not be missed.
      long next = store.state().sequence() + 1;
      if (store.log().accesses(record.tenant(), node).covers(record.start(), record.number())) {
        return;
      }
      running.wake();
      Await.on(store.await(next), deadline);
    }
  }

  /** Brings what is left, if that can be done quickly; else the next start does. */
  @Override
  public void close() throws InterruptedException {
    if (!running.stop() || !store.isUnsealed()) {
      return;
    }
    Instant deadline = clock.instant().plus(CLOSE_DEADLINE);
    try {
      bring(() -> deadline);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("records of answers wait for the next start: {}", e.getMessage());
    }
  }
}
