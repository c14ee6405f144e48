package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.history.History;
import io.spike.raft.history.HistoryFile;
import io.spike.raft.marker.MarkerFile;
import io.spike.raft.marker.ReceivedFilesTracker;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.ReplicaFiles;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.PeerBroadcast;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.recovery.AdmissionClient;
import io.spike.raft.recovery.AdmissionClient.Approval;
import io.spike.raft.recovery.KnownMembers;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.MetaFiles;
import io.spike.raft.recovery.NodeDirectory;
import io.spike.raft.recovery.Quarantine;
import io.spike.raft.recovery.StoreRebuild;
import io.spike.raft.recovery.StoredHistory;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.store.files.DamagedException;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Automatically repairs a node's Raft files and its store (the state machine's database) so that it can start.
 *
 * <p>Corrupt Raft files or a fence (a marker file that bars the node from using its data) mean that this node may have
 * lost its vote or acknowledged entries. It asks the leader to replace it with a new generation (the same name with a
 * new Raft ID), and quarantines its files only once the leader consents. A corrupt store with intact Raft files loses
 * neither: {@link StoreRebuild} replaces it with a snapshot. Both happen before the node listens, so it appears to be
 * down until it is healthy.
 */
public final class Recovery {

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
  /** A store that is corrupt again right after each rebuild will not recover without help. */
  private static final int MAX_OPEN_ATTEMPTS = 3;

  private final RaftSettings settings;
  private final SvidSource identity;
  private final Predicate<SpiffeId> isPeer;
  private final boolean rejoinsAfterRemoval;

  /**
   * Touches no file until {@link #open} is called.
   *
   * @param identity for mTLS with the peers, which provide consent and snapshots
   * @param isPeer which SPIFFE IDs are nodes of this cluster
   */
  public Recovery(RaftSettings settings, SvidSource identity, Predicate<SpiffeId> isPeer) {
    this(settings, identity, isPeer, false);
  }

  /** @param rejoinsAfterRemoval whether a removed node discards its data and asks to join again, instead of refusing to start */
  public Recovery(RaftSettings settings, SvidSource identity, Predicate<SpiffeId> isPeer, boolean rejoinsAfterRemoval) {
    this.settings = settings;
    this.identity = identity;
    this.isPeer = isPeer;
    this.rejoinsAfterRemoval = rejoinsAfterRemoval;
  }

  /**
   * Repairs any corruption, then opens the replica's files. Blocks as long as needed, possibly until other nodes are
   * back; interrupt it to give up.
   *
   * @return the result of {@link ReplicaFiles#open}, ready for {@link RaftNode#start}
   * @throws IOException for failures other than corruption, with one sentence that names the file or directory
   */
  public <R extends AutoCloseable> R open(ReplicaFiles<R> files) throws IOException {
    for (int attempt = 1;; attempt++) {
      try (NodeDirectory directory = NodeDirectory.open(settings)) {
        Optional<String> removalReason = MarkerFile.removed(settings).reason();
        if (removalReason.isPresent()) {
          if (!rejoinsAfterRemoval) {
            throw new IOException(removalReason.get());
          }
          rejoin(directory, files);
        }
        if (isBlank(directory, files)) {
          joinExistingGroup(directory);
        }
        Optional<String> damage = MarkerFile.fence(settings).reason();
        if (damage.isEmpty()) {
          damage = LogCheck.findDamage(directory.log());
        }
        if (damage.isPresent()) {
          replaceNode(directory, files, damage.get(), StoredHistory.ofDamaged(directory));
        }
        Optional<String> rebuildReason = MarkerFile.rebuildStore(settings).reason();
        if (rebuildReason.isPresent()) {
          rebuildStoreFromSnapshot(directory, files, rebuildReason.get());
        }
        R opened;
        try {
          opened = files.open();
        } catch (DamagedException e) {
          if (attempt == MAX_OPEN_ATTEMPTS) {
            throw e;
          }
          rebuildStoreFromSnapshot(directory, files, String.valueOf(e.getMessage()));
          continue;
        }
        boolean discard;
        Optional<String> mismatch;
        try {
          discard = mustDiscard(directory, files.replica(opened));
          mismatch = discard ? Optional.empty() : findLogMismatch(directory, files.replica(opened));
        } catch (IOException | RuntimeException e) {
          close(opened);
          throw e;
        }
        if (!discard && mismatch.isEmpty()) {
          return opened;
        }
        Optional<String> historyId = files.replica(opened).historyId();
        close(opened);
        if (discard) {
          discardFiles(directory, files);
        } else {
          History history = StoredHistory.ofDamaged(directory);
          replaceNode(directory, files, mismatch.orElseThrow(), historyId.map(history::withHistoryId).orElse(history));
        }
      }
    }
  }

  /** Whether this node has no data and has never voted or acknowledged anything under its directory's ID. */
  private static boolean isBlank(NodeDirectory directory, ReplicaFiles<?> files) throws IOException {
    Path vote = directory.log().resolve("raft-meta");
    return directory.self().generation() == 0 && !Files.exists(files.directory())
        && LogCheck.firstIndex(directory.log()) == Long.MAX_VALUE
        && (!Files.exists(vote) || MetaFiles.readVote(vote).filter(storedVote -> storedVote.term() == 0).isPresent());
  }

  /** Joins the peers' group if they have one; otherwise this node takes part in founding it. */
  private void joinExistingGroup(NodeDirectory directory) throws IOException {
    PeerName currentName = directory.self();
    // If it outlived the vote and the log, it would let this node vote as if it still had them.
    new HistoryFile(directory.group()).delete();
    try (PeerBroadcast broadcast = connectToPeers(null)) {
      if (broadcast.peerNames().isEmpty()) {
        MarkerFile.startedAlone(settings).set("the data directory was empty and no peers were configured");
        return;
      }
      Optional<Approval> approval = new AdmissionClient(broadcast,
          new AdmissionRequest(currentName, "its data directory is empty"))
          .requestForEmptyNode();
      if (approval.isEmpty()) {
        return;
      }
      if (approval.get().generation() > 0) {
        LOG.warn("node {} is joining an existing cluster and will copy its data from the other nodes",
            currentName.name());
        new ReceivedFilesTracker(settings).recordTransfer("the node joined with data copied from other nodes");
        directory.saveIdentity(new PeerName(currentName.name(), approval.get().generation()));
      }
      adoptHistory(directory, approval.get());
    }
  }

  /** Call after the new generation is saved: the previous one must never get the group's history. */
  private static void adoptHistory(NodeDirectory directory, Approval approval) throws IOException {
    new HistoryFile(directory.group()).write(new HistoryFile.Content(approval.history(), false));
  }

  /** Whether this node decided in its last run to rejoin another group, and its files confirm that it has no data. */
  private boolean mustDiscard(NodeDirectory directory, Replica replica) throws IOException {
    MarkerFile discard = MarkerFile.discard(settings);
    if (discard.reason().isEmpty()) {
      return false;
    }
    if (StoredHistory.of(directory, replica).history().hasData()) {
      discard.clear();
      return false;
    }
    return true;
  }

  /** Turns the directory of a node without data into an empty one. If the process dies midway, the next one continues. */
  private void discardFiles(NodeDirectory directory, ReplicaFiles<?> files) throws IOException {
    LOG.warn("node {} is deleting its Raft files, which hold no data, because {}", settings.self(),
        MarkerFile.discard(settings).reason().orElseThrow());
    directory.saveIdentity(new PeerName(settings.self(), 0));
    Quarantine quarantine = new Quarantine(settings);
    quarantine.deleteAtomically(directory.group());
    quarantine.deleteAtomically(files.directory());
    MarkerFile.startedAlone(settings).clear();
    MarkerFile.admitted(settings).clear();
    MarkerFile.discard(settings).clear();
  }

  /** Keeps the data until a leader of the same history has responded, because it may be the last copy. */
  private void rejoin(NodeDirectory directory, ReplicaFiles<?> files) throws IOException {
    MarkerFile.admitted(settings).clear();
    replaceNode(directory, files, "it was removed from the cluster", StoredHistory.ofDamaged(directory));
    MarkerFile.removed(settings).clear();
  }

  /** Corruption that shows only in comparison with the store: entries that it holds but the Raft log lost. */
  private static Optional<String> findLogMismatch(NodeDirectory directory, Replica replica) throws IOException {
    try {
      LogCheck.checkAndRepair(directory.log(), replica.appliedPosition(),
          new SnapshotDirectory(directory.snapshots(), directory.temporary()).newest());
      return Optional.empty();
    } catch (DamagedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static void close(AutoCloseable opened) throws IOException {
    try {
      opened.close();
    } catch (IOException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException("the store could not be closed: " + e.getMessage(), e);
    }
  }

  private void rebuildStoreFromSnapshot(NodeDirectory directory, ReplicaFiles<?> files, String damage)
      throws IOException {
    // If this process dies midway, the next one continues the rebuild.
    MarkerFile.rebuildStore(settings).set(damage);
    boolean hadReceivedFiles = hasReceivedFiles();
    try (PeerBroadcast broadcast = connectToPeers(StoredHistory.ofDamaged(directory))) {
      new StoreRebuild(settings, directory, files, broadcast).run(damage);
    }
    if (hadReceivedFiles) {
      new Quarantine(settings).delete();
    }
    MarkerFile.rebuildStore(settings).clear();
  }

  private void replaceNode(NodeDirectory directory, ReplicaFiles<?> files, String damage, History history)
      throws IOException {
    PeerName currentName = directory.self();
    LOG.error("node {} must be replaced: {}; its data stays untouched until the leader approves", currentName, damage);
    boolean wasRemoved = MarkerFile.removed(settings).reason().isPresent();
    // A node that started alone or was removed does not know which generation the others expect.
    PeerRpc.Kind kind = wasRemoved || MarkerFile.startedAlone(settings).reason().isPresent()
        ? PeerRpc.Kind.BEGIN
        : PeerRpc.Kind.GIVE_UP;
    Approval approval;
    try (PeerBroadcast broadcast = connectToPeers(history)) {
      approval = new AdmissionClient(broadcast, new AdmissionRequest(currentName, damage)).awaitApproval(kind);
    }
    PeerName nextName = new PeerName(currentName.name(), Math.max(1, approval.generation()));
    // If this process dies from here on, the fence makes the next one ask again, under whichever identity it finds.
    MarkerFile.fence(settings).set(damage);
    // A removed node has missed erasures, and its files are of no use for a diagnosis.
    boolean discardsFiles = wasRemoved || hasReceivedFiles();
    Quarantine quarantine = new Quarantine(settings);
    Path raft = quarantine.moveReplaced(directory.group(), "raft");
    Path store = quarantine.moveReplaced(files.directory(), "store");
    if (discardsFiles) {
      quarantine.delete();
    }
    // All its data will come from other nodes.
    new ReceivedFilesTracker(settings).recordTransfer("the node was replaced and copied its data from other nodes");
    directory.saveIdentity(nextName);
    adoptHistory(directory, approval);
    MarkerFile.rebuildStore(settings).clear();
    MarkerFile.startedAlone(settings).clear();
    MarkerFile.fence(settings).clear();
    LOG.warn("node {} is rejoining with an empty store as generation {}: {}; {}", currentName.name(),
        nextName.generation(),
        damage,
        discardsFiles
            ? "its previous data " + (wasRemoved ? "" : "came from another node and ") + "was discarded"
            : "its previous data is kept in " + raft + " and " + store);
  }

  /**
   * Files received from other nodes are not quarantined: they may hold data that this node had erased, and would not be
   * purged there.
   */
  private boolean hasReceivedFiles() throws IOException {
    return MarkerFile.receivedFiles(settings).reason().isPresent();
  }

  /** Only peers of the same history respond to a node with data, so no other cluster can approve replacing that data. */
  private PeerBroadcast connectToPeers(@Nullable History history) throws IOException {
    return new PeerBroadcast(settings, new KnownMembers(settings).all(), identity, isPeer,
        history != null && history.hasData() ? history : null);
  }
}
