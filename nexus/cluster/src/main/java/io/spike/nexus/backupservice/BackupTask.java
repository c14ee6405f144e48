package io.spike.nexus.backupservice;

import io.spike.api.SealState;
import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupSettings;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.CompromiseMarkers;
import io.spike.nexus.backup.KnownBackups;
import io.spike.nexus.backup.OtherHistory;
import io.spike.nexus.backup.VerifiedBackups;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.store.CompromisedKeys.Recovery;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.backup.RowHash;
import io.spike.store.cluster.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes scheduled backups on one node, preferably a follower. Each backup is uploaded, read back and restored into a
 * temporary store; only then does a marker declare it valid to all nodes. A backup is due after the interval, and as
 * soon as a root key rotation completes or the chain of increments breaks. Failures are retried with backoff. Runs
 * from construction to {@link #close()}.
 */
public final class BackupTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);
  private static final String WARNING = "WARNING: ";
  private static final Duration MAX_LISTING_INTERVAL = Duration.ofMinutes(1);
  /** How soon a completed rotation, or another node's backup after it, is noticed. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  /** The maximum backoff, so that a repaired target is used again within this time. */
  private static final Duration MAX_BACKOFF = Duration.ofHours(1);
  private static final Duration MAX_ROTATION_WAIT = Duration.ofHours(1);
  private static final Duration SHIPPING_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

  private final EventStore store;
  private final RaftNode raft;
  private final BackupSpool spool;
  private final BackupSettings settings;
  private final Optional<BackupTarget> target;
  private final Duration listingInterval;
  private final RetrySchedule retries;
  private final RunningTask running;
  private final KnownBackups known;
  private final Shipping shipping;
  private final ConcurrentWrites concurrentWrites = new ConcurrentWrites();
  private final PeerBackups peerBackups;
  private volatile Map<String, BackupName> newestOfPeers = Map.of();
  private volatile List<String> differingPeers = List.of();
  private volatile @Nullable Warnings warnings;
  private volatile Report report = new Report(VerifiedBackups.NONE, List.of(), List.of(), Instant.EPOCH);
  /** Includes what retention has deleted, so that repairs back off however few backups are kept. */
  private volatile VerifiedBackups recent = VerifiedBackups.NONE;
  private volatile boolean isRehearsal;
  private volatile List<String> claims = List.of();
  private volatile Optional<Instant> markedRecovery = Optional.empty();
  private long nextListingNanos = System.nanoTime();
  private volatile String lastError = "";

  /** What went wrong after this node had verified a backup. */
  private record Warnings(BackupName backup, List<String> clauses) {}

  /** The last listing, and when this cluster's history began. */
  private record Report(VerifiedBackups verified, List<BackupName> missing, List<OtherHistory> others, Instant start) {}

  /**
   * Starts immediately; does nothing in a rehearsal, or if no target is configured.
   *
   * @param knownBackups the file in which this node remembers the backups that it has seen
   */
  public BackupTask(EventStore store, RaftNode raft, BackupSpool spool, BackupSettings settings,
      Path knownBackups, Shipping shipping) {
    this.shipping = shipping;
    this.known = new KnownBackups(knownBackups, settings.target());
    this.store = store;
    this.raft = raft;
    this.spool = spool;
    this.settings = settings;
    this.target = BackupTarget.of(settings);
    this.listingInterval = atMost(MAX_LISTING_INTERVAL, settings.interval());
    this.peerBackups = new PeerBackups(settings.keep(), listingInterval);
    this.retries = new RetrySchedule(listingInterval, atMost(MAX_BACKOFF, settings.interval()), System::nanoTime);
    Duration initialDelay = target.isEmpty() ? PeriodicTask.FOREVER : atMost(POLL_INTERVAL, listingInterval);
    this.running = PeriodicTask.of("backups", initialDelay, this::tick).onlyWhen(RunCondition.unsealed(store))
        .afterFailure(listingInterval)
        .onPlatformThread()
        .start();
  }

  private static Duration atMost(Duration max, Duration given) {
    return given.compareTo(max) < 0 ? given : max;
  }

  private Optional<Instant> lastVerifiedTime() {
    return report.verified.newestRestorableTime(store.state().cluster());
  }

  /** Empty in a rehearsal, which is not expected to have backups. Never blocks. */
  public Optional<BackupHealth> health() {
    Report last = report;
    return isRehearsal
        ? Optional.empty()
        : Optional.of(new BackupHealth(lastVerifiedTime(), last.missing.size(),
            last.others.stream().filter(other -> other.isConcurrent(last.start)).count(),
            !claims.isEmpty() || last.others.stream().anyMatch(other -> other.isSuccessorOf(epoch(), last.start)),
            currentWarnings().size()));
  }

  /** The backup status as a clause; empty if no target is configured. Never blocks. */
  public Optional<String> status() {
    Report last = report;
    List<String> clauses = new ArrayList<>();
    clauses.add(
        isRehearsal ? "none, because this cluster is a rehearsal" : last.verified.describe(store.state().cluster()));
    describeMissing(last).ifPresent(missing -> clauses.add(WARNING + missing));
    last.others.forEach(other -> clauses.add(other.describe(epoch(), last.start, interval())));
    describeClaim().ifPresent(claim -> clauses.add(WARNING + claim));
    currentWarnings().forEach(warning -> clauses.add(WARNING + warning));
    clauses.add(lastError);
    clauses.removeIf(String::isEmpty);
    return target.map(_ -> String.join("; ", clauses));
  }

  /** What is wrong with the scheduled backups, including that there are none. The node must be unsealed. */
  public List<NodeProblem> problems() {
    if (isRehearsal()) {
      return List.of();
    }
    if (target.isEmpty()) {
      return List.of(new NodeProblem(ProblemCode.NO_BACKUP, "no backups are scheduled"));
    }
    Report last = report;
    List<NodeProblem> found = new ArrayList<>();
    // This node learns of another node's backup only with its next listing.
    Instant oldestExpected = Instant.now().minus(interval().multipliedBy(2)).minus(MAX_LISTING_INTERVAL);
    if (last.start.equals(Instant.EPOCH)) {
      found.add(NodeProblem.unknown("the backup target has not been listed yet"));
    } else if (lastVerifiedTime().filter(oldestExpected::isBefore).isEmpty()) {
      found.add(new NodeProblem(ProblemCode.BACKUP_OVERDUE,
          lastVerifiedTime().map(time -> "the newest backup is from " + time)
              .orElse("no backup has been verified for the current root key")));
    }
    last.others.stream().filter(other -> other.isConcurrent(last.start))
        .forEach(other -> found.add(new NodeProblem(ProblemCode.BACKUP_TARGET_SHARED,
            other.describe(epoch(), last.start, interval()).replace(WARNING, ""))));
    NodeProblem.of(ProblemCode.BACKUP_TARGET_SHARED, describeClaim()).ifPresent(found::add);
    differingPeers.forEach(peer -> found
        .add(new NodeProblem(ProblemCode.BACKUP_TARGET_DIFFERS,
            "its target lacks the newest backup that " + peer + " sees")));
    NodeProblem.of(ProblemCode.BACKUP_FAILING, describeMissing(last)).ifPresent(found::add);
    NodeProblem.of(ProblemCode.BACKUP_FAILING, Optional.of(lastError)).ifPresent(found::add);
    currentWarnings().forEach(warning -> found.add(new NodeProblem(ProblemCode.BACKUP_FAILING, warning)));
    return found;
  }

  /** A rehearsal takes no backups. Reads the store. */
  public boolean isRehearsal() {
    return store.log().origin().isRehearsal();
  }

  private static Optional<String> describeMissing(Report last) {
    return last.missing.stream().findFirst()
        .map(newest -> "verified backups have disappeared from the target (missing: "
            + last.missing.size() + ", newest " + newest.file() + ")");
  }

  private Optional<String> describeClaim() {
    return claims.stream().findFirst()
        .map(claim -> "a restore has taken over from this cluster; stop this one or, if that copy is gone, delete "
            + claim + " at the target");
  }

  /** Empty without a target, and in a rehearsal. The cluster must be initialized. */
  public Optional<BackupCatalog> catalog() {
    isRehearsal = store.log().origin().isRehearsal();
    return target.flatMap(location -> BackupCatalog.of(location, store.log(), settings.keep()));
  }

  /** Lists the target for status and metrics. */
  public synchronized void refresh(BackupCatalog catalog) throws IOException, InterruptedException {
    Map<String, BackupName> expected = newestOfPeers;
    BackupCatalog.Listing listing = catalog.list();
    differingPeers = peerBackups.findDiffering(expected, listing.verified(), System.nanoTime());
    claims = shipping.isActive() ? catalog.moveMarkers().claims() : List.of();
    markedRecovery = new CompromiseMarkers(catalog.target(), catalog.cluster())
        .update(store.sealManager().isUnsealed() ? store.compromisedKeys().latestRecovery() : Optional.empty());
    List<BackupName> missing = known.findMissing(catalog, listing.verified());
    missing.stream().filter(name -> !report.missing.contains(name))
        .forEach(name -> LOG.warn("verified backup {} has disappeared from the target", name.file()));
    Instant start = Clocks.instant(store.log().historyStartTime());
    report = new Report(listing.verifiedUpTo(Instant.now()), missing,
        concurrentWrites.addTo(listing.others(), catalog, store.state().requireCluster(), start), start);
    recent = report.verified.including(recent, Instant.now().minus(interval()));
  }

  /** The time of the latest recovery from a compromise in any history at the target, as of the last listing. */
  public Optional<Instant> markedRecovery() {
    return markedRecovery;
  }

  /** Whether the target has yet to get the recovery's marker, or a backup with its keys. False without a target. */
  public boolean lacksBackupAfter(Recovery recovery) {
    return catalog().isPresent()
        && (lacksMarker()
            || newestVerified().filter(name -> name.position().sequence() > recovery.sequence()).isEmpty());
  }

  private boolean lacksMarker() {
    return store.compromisedKeys().latestRecovery().filter(own -> !CompromiseMarkers.covers(markedRecovery, own))
        .isPresent();
  }

  /** During a rotation, a backup holds the new root key under the old one, which former holders and Keepers have. */
  private boolean waitsForRotation() {
    Cluster cluster = store.state().requireCluster();
    Instant start = Clocks.instant(store.log().requireEntry(cluster.root().startSequence()).header().logTime());
    return store.compromisedKeys().isRootKeyBeingReplaced(cluster) || (cluster.rotation() != null
        && lastVerifiedTime().isPresent()
        && Instant.now().isBefore(start.plus(atMost(MAX_ROTATION_WAIT, interval()))));
  }

  private long epoch() {
    return store.state().position().clusterEpoch();
  }

  Duration interval() {
    return settings.interval();
  }

  private Duration tick() throws Exception {
    Optional<BackupCatalog> catalog = catalog();
    if (catalog.isEmpty()) {
      return PeriodicTask.FOREVER;
    }
    try {
      if (lastVerifiedTime().isEmpty() || isRepairDue() || lacksMarker() || System.nanoTime() - nextListingNanos >= 0) {
        nextListingNanos = System.nanoTime() + listingInterval.toNanos();
        tick(catalog.get());
        lastError = "";
      }
      return atMost(POLL_INTERVAL, listingInterval);
    } catch (IOException | IllegalStateException | Failure e) {
      lastError = String.valueOf(e.getMessage());
      throw e;
    }
  }

  private void tick(BackupCatalog catalog) throws Exception {
    List<PeerReport> unsealed = findUnsealedNodes();
    newestOfPeers = newestBackupsOf(unsealed);
    refresh(catalog);
    Instant due = lastVerifiedTime().map(time -> time.plus(settings.interval())).orElse(Instant.MIN);
    if ((Instant.now().isBefore(due) && !isRepairDue()) || waitsForRotation() || !isBackupNode(unsealed)) {
      return;
    }
    // Outside the backoff, so that backups begin as soon as a late mount appears.
    catalog.target().requireWritable();
    retries.run(() -> createBackup(catalog));
    refresh(catalog);
  }

  private void createBackup(BackupCatalog catalog) throws Exception {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Optional<BackupName> previous = newestVerified().filter(_ -> shipping.isActive());
    BackupName name;
    byte[] rowHash = {};
    try (BackupSpool.SpooledBackup spooled = spool.create()) {
      if (previous.isPresent()) {
        // The previous chain must reach this backup, to stand in for it.
        shipping.awaitUpload(spooled.backup().position().sequence(), Instant.now().plus(SHIPPING_TIMEOUT));
        try (InputStream file = Files.newInputStream(spooled.file())) {
          rowHash = RowHash.ofBackup(file);
        }
      }
      name = catalog.add(now, spooled.backup().position(), spooled.file(),
          copy -> spool.verifyByRestore(spooled, copy));
    }
    LOG.info("backup {} verified", name.file());
    warnings = new Warnings(name, finish(catalog, previous, name, rowHash));
    warnings.clauses.forEach(LOG::warn);
  }

  /** Returns warnings instead of failing, because the new backup is valid either way. */
  private List<String> finish(BackupCatalog catalog, Optional<BackupName> previous, BackupName name, byte[] rowHash)
      throws InterruptedException {
    List<String> found = new ArrayList<>();
    try {
      if (previous.isPresent()) {
        new ChainVerifier(catalog, spool, RootKeyAccess.of(store).source()).findProblem(previous.get(), name, rowHash)
            .ifPresent(problem -> found.add("the test restore of the previous chain failed: " + problem));
      }
    } catch (IOException e) {
      found.add("cannot test the previous chain: " + e.getMessage());
    }
    try {
      if (!catalog.prune(name, interval())) {
        found.add(
            "the bucket retains versions of deleted backups, with destroyed values; check its locks and permissions");
      }
    } catch (IOException e) {
      found.add("cannot delete old backups, which hold destroyed values: " + e.getMessage());
    }
    return found;
  }

  /** As of the last listing; empty if there is none. Never blocks. */
  public String newestVerifiedFile() {
    return newestVerified().map(BackupName::file).orElse("");
  }

  private Optional<BackupName> newestVerified() {
    return report.verified.entries().stream().findFirst();
  }

  /** Not during a root key rotation, when a backup would hold the new key under the old one. */
  private boolean isRepairDue() {
    return newestVerified().filter(shipping::isBrokenAfter).isPresent()
        && store.state().requireCluster().rotation() == null
        && recent.allowsExtraBackup(Instant.now(), interval());
  }

  /** A newer backup by another node ends them. */
  private List<String> currentWarnings() {
    Warnings last = warnings;
    return last != null && newestVerified().equals(Optional.of(last.backup)) ? last.clauses : List.of();
  }

  private List<PeerReport> findUnsealedNodes() throws Exception {
    return Await
        .on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT))
        .stream()
        .filter(peer -> peer.reachable() && NodeStatus.decode(peer.status()).sealState() == SealState.UNSEALED)
        .toList();
  }

  private Map<String, BackupName> newestBackupsOf(List<PeerReport> nodes) {
    Map<String, BackupName> newest = new HashMap<>();
    nodes.forEach(node -> BackupName.parse(NodeStatus.decode(node.status()).backups().newestVerified())
        .ifPresent(name -> newest.put(node.id(), name)));
    newest.remove(raft.status().self());
    return newest;
  }

  /** Whether this node takes the backups: the first unsealed follower by name, or the leader if there is none. */
  private boolean isBackupNode(List<PeerReport> unsealed) {
    return unsealed.stream().min(Comparator.comparing((PeerReport peer) -> peer.role() == Role.LEADER)
        .thenComparing(PeerReport::id)).filter(peer -> peer.id().equals(raft.status().self())).isPresent();
  }

  @Override
  public void close() {
    running.stop();
  }
}
