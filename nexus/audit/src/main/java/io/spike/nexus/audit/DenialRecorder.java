package io.spike.nexus.audit;

import io.spike.nexus.access.DeniedException;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.crypto.SealedException;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes denials to the log. A caller's first ten in a second are each committed before the response. {@link
 * DenialAggregator} aggregates the rest into a bounded number of entries per caller and second, so that no identity can
 * flood the log. Thread-safe.
 *
 * <p>While there is no key to encrypt them, all denials are aggregated within the same bounds, saved to this node's
 * disk within a second, and written to the log once there is a key.
 */
public final class DenialRecorder implements Audit.DenialLog, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DenialRecorder.class);
  private static final Duration FLUSH_INTERVAL = Duration.ofSeconds(1);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_PATH_LENGTH = 500;
  private static final int SYSTEM_TENANT = 0;

  private final EventStore store;
  private final LogWriter writer;
  private final String node;
  private final InstantSource clock;
  private final DenialAggregator aggregator;
  private final PendingDenials pending;
  private final RunningTask flusher;
  private volatile boolean closed;

  /**
   * Starts flushing aggregates.
   *
   * @param node this node's name, recorded in the entries
   * @param nodeSpiffeId its SPIFFE ID, the actor of aggregates for callers beyond the tracking limit
   * @param directory where denials are kept while there is no key
   */
  public DenialRecorder(EventStore store, LogWriter writer, InstantSource clock, String node, String nodeSpiffeId,
      Path directory)
      throws IOException {
    this.store = store;
    this.writer = writer;
    this.clock = clock;
    this.node = node;
    this.aggregator = new DenialAggregator(nodeSpiffeId);
    this.pending = new PendingDenials(directory, store.accessRecords());
    this.flusher = PeriodicTask.every("denials", FLUSH_INTERVAL, this::tick).start();
  }

  /** Returns once the denial is recorded or aggregated. */
  @Override
  public void record(DeniedException denial, String request, Instant deadline) throws Exception {
    long now = Clocks.nanos(clock);
    Denial one = Denial.of(denial.caller(), denial.access().operation().auditName(),
        truncate(denial.access().resource()),
        request,
        now);
    if (!aggregator.admit(one)) {
      return;
    }
    try {
      commit(one, deadline);
    } catch (SealedException _) {
      aggregator.putBack(one);
    } catch (RefusedException e) {
      if (!isTemporary(e.refusal())) {
        throw e;
      }
      aggregator.putBack(one);
    }
  }

  private static boolean isTemporary(Refusal refusal) {
    return refusal instanceof Refusal.ClusterSealed || refusal instanceof Refusal.NotReady;
  }

  /** Truncates the resource, which may stay in memory for a long time. */
  private static String truncate(String resource) {
    return resource.length() > MAX_PATH_LENGTH ? resource.substring(0, MAX_PATH_LENGTH) : resource;
  }

  /**
   * If the resource's tenant is sealed, records the denial in the system tenant so that it does not block later ones.
   */
  private void commit(Denial denial, Instant deadline) throws Exception {
    Destination destination = destination(denial);
    try {
      commit(denial, destination, deadline);
    } catch (SealedException e) {
      if (destination.tenant == SYSTEM_TENANT || !store.sealManager().isUnsealed()) {
        throw e;
      }
      commit(denial, new Destination(SYSTEM_TENANT, denial.resource()), deadline);
    }
  }

  private void commit(Denial denial, Destination destination, Instant deadline) throws Exception {
    Mutation mutation = new DenialMutation(destination.path, denial.operation(), denial.deniedRequestId(),
        new AuditEvent.AccessDenied(node, denial.count(), denial.firstTimeNanos(), denial.lastTimeNanos()));
    Caller caller = denial.caller();
    writer.write(denial.recordId(), List.of(mutation), deadline,
        _ -> new LogWriter.Authorized(destination.tenant, caller));
    LOG.info("denied {} to {}: {}, {} times", denial.operation(), caller.spiffeId(), caller.policy(),
        denial.count());
  }

  private record Destination(int tenant, String path) {}

  /** The tenant whose audit trail gets the denial; the system tenant if the resource names no existing tenant. */
  private Destination destination(Denial denial) {
    String root = denial.tenantPathPrefix();
    // The lookup also fails fast on a node without keys.
    Optional<Integer> tenant = store.tenants().number(root.isEmpty() ? "" : root.split("/", -1)[1]);
    return tenant.map(number -> new Destination(number, denial.resource().substring(root.length())))
        .orElseGet(() -> new Destination(SYSTEM_TENANT, denial.resource()));
  }

  private void tick() {
    if (store.sealManager().isUnsealed()) {
      flush();
    } else {
      savePending();
    }
  }

  private void flush() {
    recordFromPreviousRuns();
    removeRecordedFromDisk();
    if (!closed) {
      if (aggregator.flush(Clocks.nanos(clock), aggregate -> !closed && tryWrite(aggregate, FLUSH_TIMEOUT))) {
        removeRecordedFromDisk();
      } else {
        // The log may be unavailable for long, and a crash must not lose what accumulates meanwhile.
        savePending();
      }
    }
  }

  /** The file must match what is tried next, because after a crash denials are deduplicated by their IDs. */
  private void removeRecordedFromDisk() {
    if (pending.hasSaved()) {
      savePending();
    }
  }

  private void savePending() {
    try {
      pending.save(aggregator.aggregates());
    } catch (SealedException e) {
      LOG.debug("cannot save pending denials: the cluster is not initialized", e);
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot save pending denials to disk; they are only in memory: {}", e.getMessage());
    }
  }

  private void recordFromPreviousRuns() {
    try {
      pending.recordFromPreviousRuns(denial -> tryWrite(denial, FLUSH_TIMEOUT));
    } catch (SealedException e) {
      LOG.debug("denials from a previous run will be recorded after unsealing", e);
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot record denials from a previous run: {}", e.getMessage());
    }
  }

  private boolean tryWrite(Denial aggregate, Duration timeout) {
    try {
      commit(aggregate, clock.instant().plus(timeout));
      return true;
    } catch (RefusedException e) {
      if (isTemporary(e.refusal())) {
        return false;
      }
      // It can never succeed, and would block later denials.
      LOG.error("{} denials for {} will be missing from the audit log: {}", aggregate.count(),
          aggregate.caller().spiffeId(),
          e.getMessage());
      return true;
    } catch (Exception e) {
      LOG.warn("{} denials for {} are not recorded yet: {}", aggregate.count(), aggregate.caller().spiffeId(),
          e.toString());
      return false;
    }
  }

  /** Writes pending aggregates if that is quick, and leaves the rest for the next start. */
  @Override
  public void close() {
    closed = true;
    if (!flusher.stop()) {
      return;
    }
    if (store.sealManager().isUnsealed()) {
      Instant end = clock.instant().plus(CLOSE_TIMEOUT);
      aggregator.flush(Clocks.nanos(clock),
          aggregate -> clock.instant().isBefore(end) && tryWrite(aggregate, CLOSE_TIMEOUT));
    }
    savePending();
  }
}
