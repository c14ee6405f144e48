package io.spike.nexus.check;

import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.secret.ExpirationScanner;
import io.spike.nexus.secret.ExpirationScanner.Scan;
import io.spike.nexus.secret.ExpirationScanner.Summary;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Counts the secrets that are due for renewal on the leader. Its problems name no tenant and no path. Thread-safe. */
public final class ExpiryCheck {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  /** So that the task takes a small fraction of a processor, however many secrets there are. */
  private static final long PAUSE_MILLIS_PER_SECRET = 1;
  private static final Duration MAX_PAUSE = Duration.ofMinutes(10);
  /** A result expires this long after the next scan was due, because that hangs or keeps failing. */
  private static final Duration MAX_DELAY = Duration.ofMinutes(3);

  private record Result(Scan scan, long term, long nextScanNanos) {}

  private final EventStore store;
  private final RaftNode raft;
  private final ExpirationScanner scanner;
  private volatile Result last = new Result(new Scan(List.of(), List.of(), 0), -1, 0);

  public ExpiryCheck(EventStore store, RaftNode raft, ExpirationScanner scanner) {
    this.store = store;
    this.raft = raft;
    this.scanner = scanner;
  }

  public PeriodicTask task() {
    return PeriodicTask.every("expiry-check", POLL_INTERVAL, this::scanIfDue).afterFailure(Duration.ofSeconds(10))
        .onlyWhen(RunCondition.unsealedLeader(store, raft)).onPlatformThread();
  }

  private void scanIfDue() throws InterruptedException {
    long term = raft.status().term();
    if (term != last.term || System.nanoTime() - last.nextScanNanos >= 0) {
      Scan scan = scanner.scan();
      long pause = Math.min(scan.secretCount() * PAUSE_MILLIS_PER_SECRET, MAX_PAUSE.toMillis());
      last = new Result(scan, term, System.nanoTime() + Duration.ofMillis(pause).toNanos());
    }
  }

  private boolean isCurrent(Result result) {
    return result.term == raft.status().term() && System.nanoTime() - result.nextScanNanos < MAX_DELAY.toNanos();
  }

  /** Empty without a current result. Never blocks. */
  public List<Summary> summaries() {
    Result result = last;
    return isCurrent(result) ? result.scan.summaries() : List.of();
  }

  /** Never blocks. */
  List<NodeProblem> problems() {
    Result result = last;
    if (!isCurrent(result)) {
      return List.of(NodeProblem.unknown("the secrets' renewal dates have not been checked yet"));
    }
    long unchecked = result.scan.sealed().stream().filter(ExpiryCheck::isCounted).count();
    long due = 0;
    long expired = 0;
    long unreadable = 0;
    for (Summary summary : result.scan.summaries().stream().filter(each -> isCounted(each.tenant())).toList()) {
      if (summary.tenant().state() == Tenant.State.ACTIVE) {
        due += summary.dueCount();
        expired += summary.expiredCount();
        unreadable += summary.unreadableCount();
      } else {
        // Nobody can list or renew a suspended tenant's secrets.
        unchecked++;
      }
    }
    List<NodeProblem> found = new ArrayList<>();
    if (due > 0) {
      found.add(new NodeProblem(ProblemCode.SECRETS_EXPIRING, "secrets that are due for renewal: " + due
          + (expired == 0 ? "" : ", of which " + expired + " can no longer be read")));
    }
    if (unchecked > 0) {
      found.add(
          new NodeProblem(ProblemCode.TENANTS_NOT_CHECKED, "sealed or suspended tenants with secrets: " + unchecked));
    }
    if (unreadable > 0) {
      found.add(NodeProblem.unknown("secrets whose renewal date cannot be decrypted: " + unreadable));
    }
    return found;
  }

  /** Operators cannot renew the secrets of a closed tenant. */
  private static boolean isCounted(Tenant tenant) {
    return !tenant.settings().isEnabled(TenantSetting.CLOSED_TO_OPERATOR);
  }
}
