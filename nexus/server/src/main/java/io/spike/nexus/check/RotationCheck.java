package io.spike.nexus.check;

import io.spike.api.Rotation;
import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Counts the failed and overdue rotation rules on the leader. Names no tenant and no path. Thread-safe. */
public final class RotationCheck {

  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  /** Keeps the task below this fraction of a processor, however many secrets there are. */
  private static final int PAUSE_FACTOR = 100;

  /** A result expires after this many pauses, because the next scan hangs or keeps failing. */
  private static final int MAX_AGE_IN_PAUSES = 3;

  record Scan(List<NodeProblem> problems, long term, Instant time, long startNanos, Duration pause) {
    List<NodeProblem> problemsAt(long currentTerm, long nanos) {
      if (term != currentTerm) {
        return List.of(NodeProblem.unknown("the rotation rules have not been checked yet"));
      }
      return nanos - startNanos > MAX_AGE_IN_PAUSES * pause.toNanos()
          ? List.of(NodeProblem.unknown("the check of the rotation rules is overdue"))
          : problems;
    }
  }

  private final EventStore store;
  private final RaftNode raft;
  private final MetadataReader metadata;
  private final InstantSource clock;
  private volatile Scan last = new Scan(List.of(), -1, Instant.EPOCH, 0, Duration.ZERO);

  public RotationCheck(EventStore store, RaftNode raft, MetadataReader metadata, InstantSource clock) {
    this.store = store;
    this.raft = raft;
    this.metadata = metadata;
    this.clock = clock;
  }

  public PeriodicTask task() {
    return PeriodicTask.every("rotation-check", POLL_INTERVAL, this::scanIfDue).afterFailure(INTERVAL)
        .onlyWhen(RunCondition.unsealedLeader(store, raft)).onPlatformThread();
  }

  /** Never blocks. */
  List<NodeProblem> problems() {
    return last.problemsAt(raft.status().term(), System.nanoTime());
  }

  private void scanIfDue() {
    long term = raft.status().term();
    if (term != last.term || Duration.between(last.time, clock.instant()).abs().compareTo(last.pause) >= 0) {
      Instant time = clock.instant();
      long start = System.nanoTime();
      List<NodeProblem> found = scan();
      last = new Scan(found, term, time, start, INTERVAL.plusNanos(PAUSE_FACTOR * (System.nanoTime() - start)));
    }
  }

  private List<NodeProblem> scan() {
    long failing = 0;
    int sealedTenants = 0;
    for (Tenant tenant : store.state().tenants().values()) {
      // These checks need no keys, so a tenant without metadata is not loaded.
      if (tenant.state() == Tenant.State.ERASED || !store.log().hasMetadataRecords(tenant.number())) {
        continue;
      }
      if (store.keys().isTenantLoaded(tenant.number())) {
        failing += store.tenants().name(tenant.number()).map(name -> countFailing(tenant.number(), name)).orElse(0L);
      } else {
        sealedTenants++;
      }
    }
    List<NodeProblem> found = new ArrayList<>();
    if (failing > 0) {
      found.add(new NodeProblem(ProblemCode.ROTATION_FAILING, "failed or overdue rules: " + failing));
    }
    if (sealedTenants > 0) {
      found.add(new NodeProblem(ProblemCode.TENANTS_NOT_CHECKED, "sealed tenants: " + sealedTenants));
    }
    return found;
  }

  private long countFailing(int tenant, String name) {
    MetadataReader.Snapshot snapshot = metadata.latest();
    long count = 0;
    for (String path : store.metadata().paths(tenant, "")) {
      if (snapshot.secretWithoutVersions(tenant, path).metadata().rotation().isPresent()) {
        Rotation rotation = snapshot.secret(tenant, path).rotation(new TenantPath(name, path).fullPath());
        if (rotation != null && rotation.isFailedOrOverdue()) {
          count++;
        }
      }
    }
    return count;
  }
}
