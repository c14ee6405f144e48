package io.spike.nexus.storage;

import io.spike.api.text.ByteSize;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.history.ArchiveUnavailableException;
import io.spike.store.segment.StorageState;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds problems with the audit log's size limit and archive. Runs from construction to {@link #close()}. */
public final class StorageMonitor implements AutoCloseable {

  static final String NO_ARCHIVE = "this node has no audit archive; set SPIKE_NEXUS_AUDIT_ARCHIVE on every node and restart it";
  private static final Logger LOG = LoggerFactory.getLogger(StorageMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  /** Each check downloads a segment. */
  private static final Duration ARCHIVE_INTERVAL = Duration.ofMinutes(5);
  private static final Duration MIN_HISTORY = Duration.ofDays(1);
  /** More than deleting one segment frees. */
  private static final long AMPLE_BYTES = 8 << 20;
  private static final String COMMAND = "'spike audit storage set --size-limit SIZE'";

  /** In lower case, the values of a metric's label. */
  public enum Problem {
    LIMIT_NOT_MET, LIMIT_TOO_LARGE, ARCHIVE_UNREADABLE, SHORT_HISTORY
  }

  private final EventStore store;
  private final DiskReserve reserve;
  private final boolean hasArchive;
  private final RunCondition leader;
  private final Supplier<Optional<String>> compactionProblem;
  private final RunningTask running;
  private final RunningTask archiveCheck;
  private volatile Optional<String> archiveError = Optional.empty();
  private volatile Map<Problem, String> problems = Map.of();

  /** @param compactionProblem why the leader cannot meet the limit */
  public StorageMonitor(EventStore store, RaftNode raft, DiskReserve reserve, boolean hasArchive,
      Supplier<Optional<String>> compactionProblem) {
    this.store = store;
    this.reserve = reserve;
    this.hasArchive = hasArchive;
    this.leader = RunCondition.leader(store, raft);
    this.compactionProblem = compactionProblem;
    this.running = PeriodicTask.every("storage-monitor", INTERVAL, this::refresh)
        .onlyWhen(() -> !raft.status().installingSnapshot()).start();
    // Separate, because a network file system can block indefinitely.
    this.archiveCheck = PeriodicTask.of("archive-check", INTERVAL, this::checkArchive)
        .onlyWhen(() -> hasArchive && !raft.status().installingSnapshot()).onPlatformThread().start();
  }

  /** The problems at the last check, each with a clause. Never blocks. */
  public Map<Problem, String> problems() {
    return problems;
  }

  /** All of {@link #problems} for the node's status. */
  public Optional<String> warning() {
    return problems.values().stream().reduce((a, b) -> a + "; " + b);
  }

  /** Checks everything now, except that it does not contact the archive. */
  private synchronized Map<Problem, String> refresh() {
    StorageState storage = store.log().storage();
    Map<Problem, String> found = new EnumMap<>(Problem.class);
    // An erasure or a backup needs room for a second copy.
    long maxLimit = Math.max(0, reserve.freeBytes() + storage.localBytes() - reserve.bytes()) / 2;
    if (storage.sizeLimit() > maxLimit) {
      found.put(Problem.LIMIT_TOO_LARGE, "the audit size limit of " + ByteSize.format(storage.sizeLimit())
          + " does not fit this node's disk, which now has room for " + ByteSize.format(maxLimit)
          + ": add disk space" + (maxLimit > 0 ? " or, unless packing frees more, lower it with " + COMMAND : ""));
    }
    if (!hasArchive && (storage.archives() || storage.archivedBytes() > 0)) {
      found.put(Problem.ARCHIVE_UNREADABLE, NO_ARCHIVE);
    }
    archiveError.ifPresent(error -> found.put(Problem.ARCHIVE_UNREADABLE, "this node cannot read the audit archive ("
        + error + "): SPIKE_NEXUS_AUDIT_ARCHIVE must name storage that all nodes share"));
    if (leader.isMet()) {
      compactionProblem.get().ifPresent(problem -> found.put(Problem.LIMIT_NOT_MET, problem));
      shortHistory(storage).ifPresent(problem -> found.put(Problem.SHORT_HISTORY, problem));
    }
    found.forEach((problem, text) -> {
      if (!problems.containsKey(problem)) {
        LOG.warn("{}", text);
      }
    });
    problems = Collections.unmodifiableMap(found);
    return problems;
  }

  /** This node's current problems, and those of the cluster that only the leader puts into its status. */
  List<String> clusterWarnings() {
    StorageState storage = store.log().storage();
    Map<Problem, String> found = new EnumMap<>(Problem.class);
    shortHistory(storage).ifPresent(problem -> found.put(Problem.SHORT_HISTORY, problem));
    if (storage.isOverLimit()) {
      found.put(Problem.LIMIT_NOT_MET, "the audit size limit is exceeded; if this lasts, 'spike status' shows why");
    }
    found.putAll(refresh());
    return List.copyOf(found.values());
  }

  /** Not while the limit has ample room, as after it was raised. */
  private Optional<String> shortHistory(StorageState storage) {
    return storage.sizeLimit() > 0 && !storage.archives() && storage.sizeLimit() - storage.localBytes() < AMPLE_BYTES
        && store.state().logTime() - storage.trimmedTime() < MIN_HISTORY.toNanos()
            ? Optional.of("the audit size limit has deleted records less than a day old: raise it with " + COMMAND
                + ", or use an archive")
            : Optional.empty();
  }

  private Duration checkArchive() {
    boolean hasSegments = store.log().storage().archivedBytes() > 0;
    try {
      if (hasSegments) {
        store.auditLog().checkArchive();
      }
      archiveError = Optional.empty();
      return hasSegments ? ARCHIVE_INTERVAL : INTERVAL;
    } catch (ArchiveUnavailableException e) {
      archiveError = Optional.of(String.valueOf(e.getMessage()));
      return INTERVAL;
    }
  }

  @Override
  public void close() {
    running.stop();
    archiveCheck.stop();
  }
}
