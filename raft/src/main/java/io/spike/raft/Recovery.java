package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.history.History;
import io.spike.raft.history.HistoryFile;
import io.spike.raft.marker.Inheritance;
import io.spike.raft.marker.Marker;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.ReplicaFiles;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.PeerBroadcast;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.recovery.Admission;
import io.spike.raft.recovery.Admission.Approval;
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
 * Automatically repairs a node's files so that it can start.
 *
 * <p>Corrupt Raft files or a fence (a marker file that bars the node from using its data) mean that this node may have
 * lost its vote or acknowledged entries. It asks the leader to replace it, and quarantines its files only once the
 * leader consents. A corrupt store with intact Raft files loses neither: {@link StoreRebuild} replaces it with a
 * snapshot. Both happen before the node listens, so it appears to be down until it is healthy.
 */
public final class Recovery {

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
  /** A store that is corrupt again right after each rebuild will not recover without help. */
  private static final int ATTEMPTS = 3;

  private final RaftSettings settings;
  private final SvidSource identity;
  private final Predicate<SpiffeId> peers;

  /**
   * Touches no file until {@link #open} is called.
   *
   * @param identity for mTLS with the peers, which provide consent and snapshots
   * @param peers which SPIFFE IDs are nodes of this cluster
   */
  public Recovery(RaftSettings settings, SvidSource identity, Predicate<SpiffeId> peers) {
    this.settings = settings;
    this.identity = identity;
    this.peers = peers;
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
        Optional<String> removed = Marker.removed(settings).reason();
        if (removed.isPresent()) {
          throw new IOException(removed.get());
        }
        if (isBlank(directory, files)) {
          joinExistingGroup(directory);
        }
        Optional<String> damage = Marker.fence(settings).reason();
        if (damage.isEmpty()) {
          damage = LogCheck.damage(directory.log());
        }
        if (damage.isPresent()) {
          replace(directory, files, damage.get(), StoredHistory.ofDamaged(directory));
        }
        Optional<String> marked = Marker.rebuildStore(settings).reason();
        if (marked.isPresent()) {
          rebuild(directory, files, marked.get());
        }
        R opened;
        try {
          opened = files.open();
        } catch (DamagedException e) {
          if (attempt == ATTEMPTS) {
            throw e;
          }
          rebuild(directory, files, String.valueOf(e.getMessage()));
          continue;
        }
        boolean discard;
        Optional<String> mismatch;
        try {
          discard = mustDiscard(directory, files.replica(opened));
          mismatch = discard ? Optional.empty() : mismatch(directory, files.replica(opened));
        } catch (IOException | RuntimeException e) {
          close(opened);
          throw e;
        }
        if (!discard && mismatch.isEmpty()) {
          return opened;
        }
        Optional<String> origin = files.replica(opened).origin();
        close(opened);
        if (discard) {
          discard(directory, files);
        } else {
          History history = StoredHistory.ofDamaged(directory);
          replace(directory, files, mismatch.orElseThrow(), origin.map(history::withOrigin).orElse(history));
        }
      }
    }
  }

  /** Whether this node has no data and has never voted or acknowledged anything under its directory's ID. */
  private static boolean isBlank(NodeDirectory directory, ReplicaFiles<?> files) throws IOException {
    Path vote = directory.log().resolve("raft-meta");
    return directory.self().generation() == 0 && !Files.exists(files.directory())
        && LogCheck.firstIndex(directory.log()) == Long.MAX_VALUE
        && (!Files.exists(vote) || MetaFiles.vote(vote).filter(given -> given.term() == 0).isPresent());
  }

  /** Joins the peers' group if they have one; otherwise this node takes part in founding it. */
  private void joinExistingGroup(NodeDirectory directory) throws IOException {
    PeerName current = directory.self();
    // If it outlived the vote and the log, it would let this node vote as if it still had them.
    new HistoryFile(directory.group()).delete();
    try (PeerBroadcast broadcast = connectToPeers(null)) {
      if (broadcast.names().isEmpty()) {
        Marker.alone(settings).set("the data directory was empty and no peers were configured");
        return;
      }
      Optional<Approval> approval = new Admission(broadcast,
          new AdmissionRequest(current, "its data directory is empty"))
          .forEmptyNode();
      if (approval.isEmpty()) {
        return;
      }
      if (approval.get().generation() > 0) {
        LOG.warn("node {} is joining an existing cluster and will copy its data from the other nodes", current.name());
        new Inheritance(settings).begin("the node joined with data copied from other nodes");
        directory.become(new PeerName(current.name(), approval.get().generation()));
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
    Marker discard = Marker.discard(settings);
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
  private void discard(NodeDirectory directory, ReplicaFiles<?> files) throws IOException {
    LOG.warn("node {} is deleting its Raft files, which hold no data, because {}", settings.self(),
        Marker.discard(settings).reason().orElseThrow());
    directory.become(new PeerName(settings.self(), 0));
    Quarantine quarantine = new Quarantine(settings);
    quarantine.discard(directory.group());
    quarantine.discard(files.directory());
    Marker.alone(settings).clear();
    Marker.admitted(settings).clear();
    Marker.discard(settings).clear();
  }

  /** Corruption that shows only in comparison with the store: entries that it holds but the Raft log lost. */
  private static Optional<String> mismatch(NodeDirectory directory, Replica replica) throws IOException {
    try {
      LogCheck.beforeStart(directory.log(), replica.applied(),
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

  private void rebuild(NodeDirectory directory, ReplicaFiles<?> files, String damage) throws IOException {
    // If this process dies midway, the next one continues the rebuild.
    Marker.rebuildStore(settings).set(damage);
    boolean inherited = isInherited();
    try (PeerBroadcast broadcast = connectToPeers(StoredHistory.ofDamaged(directory))) {
      new StoreRebuild(settings, directory, files, broadcast).run(damage);
    }
    if (inherited) {
      new Quarantine(settings).delete();
    }
    Marker.rebuildStore(settings).clear();
  }

  private void replace(NodeDirectory directory, ReplicaFiles<?> files, String damage, History history)
      throws IOException {
    PeerName current = directory.self();
    LOG.error("node {} must be replaced: {}; its data stays untouched until the leader approves", current, damage);
    // A node that started alone does not know which generation the others expect.
    PeerRpc.Kind kind = Marker.alone(settings).reason().isPresent() ? PeerRpc.Kind.BEGIN : PeerRpc.Kind.GIVE_UP;
    Approval approval;
    try (PeerBroadcast broadcast = connectToPeers(history)) {
      approval = new Admission(broadcast, new AdmissionRequest(current, damage)).await(kind);
    }
    PeerName next = new PeerName(current.name(), Math.max(1, approval.generation()));
    // If this process dies from here on, the fence makes the next one ask again, under whichever identity it finds.
    Marker.fence(settings).set(damage);
    boolean inherited = isInherited();
    Quarantine quarantine = new Quarantine(settings);
    Path raft = quarantine.replaced(directory.group(), "raft");
    Path store = quarantine.replaced(files.directory(), "store");
    if (inherited) {
      quarantine.delete();
    }
    // All its data will come from other nodes.
    new Inheritance(settings).begin("the node was replaced and copied its data from other nodes");
    directory.become(next);
    adoptHistory(directory, approval);
    Marker.rebuildStore(settings).clear();
    Marker.alone(settings).clear();
    Marker.fence(settings).clear();
    LOG.warn("node {} is rejoining with an empty store as generation {}: {}; {}", current.name(), next.generation(),
        damage,
        inherited
            ? "its previous data came from another node and was discarded"
            : "its previous data is kept in " + raft + " and " + store);
  }

  /**
   * Files received from other nodes are not quarantined: they may hold data that this node had erased, and would not be
   * purged there.
   */
  private boolean isInherited() throws IOException {
    return Marker.inherited(settings).reason().isPresent();
  }

  /** Only peers of the same history respond to a node with data, so no other cluster can approve replacing that data. */
  private PeerBroadcast connectToPeers(@Nullable History history) throws IOException {
    return new PeerBroadcast(settings, new KnownMembers(settings).all(), identity, peers,
        history != null && history.hasData() ? history : null);
  }
}
