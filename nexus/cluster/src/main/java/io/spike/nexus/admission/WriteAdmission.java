package io.spike.nexus.admission;

import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.DiskSpace;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.WriteGate;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import io.spike.store.crypto.Payload;
import io.spike.store.proposal.Outcome;
import io.spike.store.segment.SegmentEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Checks each write against {@link StoredBytesLimit} and {@link DiskShares} before it is proposed. The log cannot do
 * that, since it sees neither the disks nor what an encrypted write is for. Thread-safe.
 */
public final class WriteAdmission implements WriteGate {

  private static final int SYSTEM = 0;
  private static final Duration AGING_INTERVAL = Duration.ofSeconds(10);
  /** About what an entry takes besides its value, path and caller. */
  private static final int ENTRY_BYTES = 768;

  private final EventStore store;
  private final LogWriter.CatchUp catchUp;
  private final Supplier<DiskSpace> disk;
  private final StoredBytesLimit limits;
  private final DiskShares shares;
  /** Admitted but not yet counted, so that concurrent writes do not all claim the same space. */
  private final Map<Integer, AtomicLong> pendingBytes = new ConcurrentHashMap<>();

  /** @param disk the space that a quorum has */
  public WriteAdmission(EventStore store, LogWriter.CatchUp catchUp, TenantGrowth growth, Supplier<DiskSpace> disk) {
    this.store = store;
    this.catchUp = catchUp;
    this.disk = disk;
    this.limits = new StoredBytesLimit(store.log());
    this.shares = new DiskShares(growth);
  }

  /** Whether a node may add entries to a tenant outside a request, which no allowance covers. */
  public boolean hasRoomForNodeWrites(int tenant) {
    return tenant == SYSTEM || (limits.isWithinMargin(tenant) && !disk.get().hasReached(DiskSpace.Level.READ_ONLY));
  }

  /** Starts the task that renews allowances. */
  public RunningTask startAging() {
    return PeriodicTask.every("write-allowances", AGING_INTERVAL, () -> age(AGING_INTERVAL)).start();
  }

  private void age(Duration elapsed) {
    limits.age(elapsed);
    shares.age(disk.get(), elapsed);
  }

  @Override
  public Outcome pass(Write write, Callable<Outcome> submit) throws Exception {
    int payer = payer(write);
    if ((limits.of(payer) == 0 && !disk.get().hasReached(DiskSpace.Level.LOW))
        || SegmentEvent.isPackable(write.mutations().getFirst().command().kind())) {
      return submit.call();
    }
    long bytes = estimateBytes(write);
    AtomicLong pending = pendingBytes.computeIfAbsent(write.authorized().tenant(), _ -> new AtomicLong());
    long lastSequence = 0;
    List<Runnable> charges = admit(write, payer, bytes, pending);
    try {
      Outcome outcome = submit.call();
      if (outcome instanceof Outcome.Accepted accepted && !accepted.duplicate()) {
        charges.forEach(Runnable::run);
        lastSequence = accepted.sequence();
      }
      return outcome;
    } finally {
      var _ = store.log().await(lastSequence).whenComplete((_, _) -> pending.addAndGet(-bytes));
    }
  }

  /** Adds the write to {@code pending} unless it throws. Returns what records its success. */
  private List<Runnable> admit(Write write, int payer, long bytes, AtomicLong pending) throws Exception {
    try {
      return reserve(write, payer, bytes, pending);
    } catch (Failure _) {
      // Through another node, space may have been freed, the limit raised, or this very request committed.
      catchUp.await(write.deadline());
    }
    LogWriter.Authorized authorized = write.authorized();
    if (store.requestProposals().find(authorized.tenant(), authorized.caller().spiffeId(), write.requestId())
        .isPresent()) {
      pending.addAndGet(bytes);
      return List.of();
    }
    return reserve(write, payer, bytes, pending);
  }

  private List<Runnable> reserve(Write write, int payer, long bytes, AtomicLong pending)
      throws Failure {
    Principal caller = write.access().principal();
    Purpose purpose = Purpose.of(write, store);
    Account account = new Account(payer, payer == SYSTEM ? caller.toString() : "", caller.isAdministrator(), purpose);
    boolean isOperator = caller.isAdministrator() && caller.scope().isEmpty();
    boolean isExempt = purpose == Purpose.REMOVAL
        || (isOperator && (purpose.revokes() || write.access().operation() == Operation.TENANT_UPDATE));
    int target = write.authorized().tenant();
    DiskSpace space = disk.get();
    List<Runnable> charges = new ArrayList<>();
    synchronized (pending) {
      if (!isExempt) {
        charges.add(limits.admit(target, account, bytes, pending.get() + bytes));
        if (space.hasReached(DiskSpace.Level.LOW) && (!isOperator || purpose == Purpose.DATA)) {
          charges.add(shares.admit(space, target, account, bytes, pending.get() + bytes));
        }
      }
      pending.addAndGet(bytes);
    }
    return charges;
  }

  /** Tokens, logins through system issuers and tenants' settings are stored in the system tenant. */
  private int payer(Write write) {
    if (write.authorized().tenant() != SYSTEM || write.access().operation().needsDiskSpace()) {
      return write.authorized().tenant();
    }
    Principal caller = write.access().principal();
    return store.tenants().number(caller.restrictedTenant().isEmpty() ? caller.tenant() : caller.restrictedTenant())
        .orElse(SYSTEM);
  }

  private static long estimateBytes(Write write) {
    long callerBytes = write.authorized().caller().spiffeId().length();
    return write.mutations().stream()
        .mapToLong(each -> ENTRY_BYTES + callerBytes + each.path().length() + Payload.sizeOf(each.content().length))
        .sum();
  }
}
