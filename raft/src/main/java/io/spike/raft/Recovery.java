package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.marker.Inheritance;
import io.spike.raft.marker.Marker;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.ReplicaFiles;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.PeerBroadcast;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.recovery.KnownMembers;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.MetaFiles;
import io.spike.raft.recovery.NodeDirectory;
import io.spike.raft.recovery.Quarantine;
import io.spike.raft.recovery.StoreRebuild;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.store.files.DamagedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Automatically repairs a node's files so that it can start.
 *
 * <p>Corrupt Raft files or a fence mean that this node may have lost its vote or acknowledged entries. It asks the
 * leader to replace it, and quarantines its files only once the leader consents. A corrupt store with intact Raft files
 * loses neither: {@link StoreRebuild} replaces it with a snapshot. Both happen before the node listens, so it appears
 * to be down until it is healthy.
 */
public final class Recovery {

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
  /** A store that is corrupt again right after each rebuild will not recover without help. */
  private static final int ATTEMPTS = 3;
  /** How often listening peers are asked whether a group exists, before this node starts without their response. */
  private static final int BEGINNINGS = 15;

  private final RaftSettings settings;
  private final SvidSource identity;
  private final Predicate<SpiffeId> peers;

  /**
   * Does nothing yet.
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
          begin(directory);
        }
        Optional<String> damage = Marker.fence(settings).reason();
        if (damage.isEmpty()) {
          damage = LogCheck.damage(directory.log());
        }
        if (damage.isPresent()) {
          replace(directory, files, damage.get());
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
        Optional<String> mismatch = mismatch(directory, files, opened);
        if (mismatch.isEmpty()) {
          return opened;
        }
        close(opened);
        replace(directory, files, mismatch.get());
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

  /**
   * Asks an existing group who this node is: a late starter, a member that lost its directory, or not a member yet. If
   * no peer knows of a group, this is a new one.
   */
  private void begin(NodeDirectory directory) throws IOException {
    PeerName now = directory.self();
    try (PeerBroadcast questions = questions()) {
      if (questions.names().isEmpty()) {
        Marker.alone(settings).set("the data directory was empty and no peers were configured");
        return;
      }
      if (!exists(questions)) {
        return;
      }
      // An older cluster does not support the request, and identifies a node only by its settings.
      boolean old = questions.ask(PeerRpc.Kind.BEGIN, new byte[0]).stream()
          .allMatch(answer -> answer.refusal().equals(PeerRpc.UNKNOWN_KIND));
      int generation = old
          ? 0
          : consent(questions, PeerRpc.Kind.BEGIN, new AdmissionRequest(now, "its data directory is empty"));
      if (generation > 0) {
        LOG.warn("node {} is joining an existing cluster and will copy its data from the other nodes", now.name());
        new Inheritance(settings).begin("the node joined with data copied from other nodes");
        directory.become(new PeerName(now.name(), generation));
      }
    }
  }

  /**
   * Whether the peers already have a group. Waits for every listening peer, since a busy machine may respond slowly.
   */
  private boolean exists(PeerBroadcast questions) throws IOException {
    for (int attempt = 1;; attempt++) {
      List<PeerBroadcast.Answer> answers = questions.ask(PeerRpc.Kind.VOTERS, new byte[0]);
      if (answers.stream().anyMatch(answer -> answer.granted() && answer.content().length > 0)) {
        return true;
      }
      List<String> silent = answers.stream().filter(answer -> !answer.granted()).map(PeerBroadcast.Answer::peer)
          .filter(questions::listens).toList();
      if (silent.isEmpty() || attempt == BEGINNINGS) {
        return false;
      }
      LOG.info("node {} is waiting for a response from {} to determine whether a cluster already exists",
          settings.self(), silent);
      StoreRebuild.pause();
    }
  }

  /** Corruption that shows only in comparison with the store: entries that it holds but the Raft log lost. */
  private <R extends AutoCloseable> Optional<String> mismatch(NodeDirectory directory, ReplicaFiles<R> files, R opened)
      throws IOException {
    try {
      LogCheck.beforeStart(directory.log(), files.replica(opened).applied(),
          new SnapshotDirectory(directory.snapshots(), directory.temporary()).newest());
      return Optional.empty();
    } catch (DamagedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      close(opened);
      throw e;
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
    try (PeerBroadcast questions = questions()) {
      new StoreRebuild(settings, directory, files, questions).run(damage);
    }
    if (inherited) {
      new Quarantine(settings).delete();
    }
    Marker.rebuildStore(settings).clear();
  }

  private void replace(NodeDirectory directory, ReplicaFiles<?> files, String damage) throws IOException {
    PeerName now = directory.self();
    LOG.error("node {} must be replaced: {}; its data stays untouched until the leader approves", now, damage);
    // A node that started alone does not know which generation the others expect.
    PeerRpc.Kind kind = Marker.alone(settings).reason().isPresent() ? PeerRpc.Kind.BEGIN : PeerRpc.Kind.GIVE_UP;
    PeerName next;
    try (PeerBroadcast questions = questions()) {
      next = new PeerName(now.name(), Math.max(1, consent(questions, kind, new AdmissionRequest(now, damage))));
    }
    // If this process dies from here on, the fence makes the next one ask again, under whichever identity it finds.
    Marker.fence(settings).set(damage);
    boolean inherited = isInherited();
    Quarantine kept = new Quarantine(settings);
    Path raft = kept.replaced(directory.group(), "raft");
    Path store = kept.replaced(files.directory(), "store");
    if (inherited) {
      kept.delete();
    }
    // All its data will come from other nodes.
    new Inheritance(settings).begin("the node was replaced and copied its data from other nodes");
    directory.become(next);
    Marker.rebuildStore(settings).clear();
    Marker.alone(settings).clear();
    Marker.fence(settings).clear();
    LOG.warn("node {} is rejoining with an empty store as generation {}: {}; {}", now.name(), next.generation(), damage,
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

  private PeerBroadcast questions() throws IOException {
    return new PeerBroadcast(settings, new KnownMembers(settings).all(), identity, peers);
  }

  private int consent(PeerBroadcast questions, PeerRpc.Kind kind, AdmissionRequest request) throws IOException {
    List<String> said = List.of();
    while (true) {
      List<PeerBroadcast.Answer> answers = questions.ask(kind, request.encode());
      for (PeerBroadcast.Answer answer : answers) {
        if (answer.granted() && answer.content().length == Integer.BYTES) {
          return ByteBuffer.wrap(answer.content()).getInt();
        }
      }
      List<String> refusals = new ArrayList<>();
      answers.forEach(answer -> refusals.add("node " + answer.peer() + ": " + answer.refusal()));
      if (!refusals.equals(said)) {
        LOG.warn("node {} is waiting for the leader's approval to rejoin ({}); {}", request.who(), request.reason(),
            String.join("; ", refusals));
        said = refusals;
      }
      StoreRebuild.pause();
    }
  }
}
