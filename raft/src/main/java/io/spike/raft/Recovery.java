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
 * Brings a node's files into a state that it can start from, without a human.
 *
 * <p>Damaged Raft files, or a fence, mean that what this node promised may be lost: it asks the leader to be replaced, and
 * moves its files aside only once it may. A damaged store beside sound Raft files costs no promise: {@link StoreRebuild}
 * puts a snapshot in its place. Both happen before the node listens, so that it shows as not running until it is well.
 */
public final class Recovery {

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
  /** A store that is damaged again as soon as it was rebuilt will not get better by itself. */
  private static final int ATTEMPTS = 3;
  /** How often nodes that listen are asked whether there is a group, before one begins without their answer. */
  private static final int BEGINNINGS = 15;

  private final RaftSettings settings;
  private final SvidSource identity;
  private final Predicate<SpiffeId> peers;

  /**
   * Does nothing yet.
   *
   * @param settings of the node
   * @param identity for mTLS with the peers, from whom consent and snapshots come
   * @param peers which SPIFFE IDs are nodes of this cluster
   */
  public Recovery(RaftSettings settings, SvidSource identity, Predicate<SpiffeId> peers) {
    this.settings = settings;
    this.identity = identity;
    this.peers = peers;
  }

  /**
   * Opens the replica's files, after healing what is damaged. Blocks for as long as that takes, which may be until other
   * nodes are back; interrupt it to give up.
   *
   * @return what {@link ReplicaFiles#open} opened, ready for {@link RaftNode#start}
   * @throws IOException with one sentence that names the file or directory, for anything that is no damage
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

  /** Whether this node holds nothing, and has promised nothing, under the id that its directory gives it. */
  private static boolean isBlank(NodeDirectory directory, ReplicaFiles<?> files) throws IOException {
    Path vote = directory.log().resolve("raft-meta");
    return directory.self().generation() == 0 && !Files.exists(files.directory())
        && LogCheck.firstIndex(directory.log()) == Long.MAX_VALUE
        && (!Files.exists(vote) || MetaFiles.vote(vote).filter(given -> given.term() == 0).isPresent());
  }

  /**
   * Asks a group that exists already who this node is in it: one that starts late, one that lost its directory, or none yet. Where
   * nobody knows of a group this is its beginning.
   */
  private void begin(NodeDirectory directory) throws IOException {
    PeerName now = directory.self();
    try (PeerBroadcast questions = questions()) {
      if (questions.names().isEmpty()) {
        Marker.alone(settings).set("the directory was empty, and there was nobody to ask");
        return;
      }
      if (!exists(questions)) {
        return;
      }
      // A cluster of an older version does not know, and takes a node for what its settings make it.
      boolean old = questions.ask(PeerRpc.Kind.BEGIN, new byte[0]).stream()
          .allMatch(answer -> answer.refusal().equals(PeerRpc.UNKNOWN_KIND));
      int generation = old
          ? 0
          : consent(questions, PeerRpc.Kind.BEGIN, new AdmissionRequest(now, "its directory is empty"));
      if (generation > 0) {
        LOG.warn("node {} begins in a cluster that exists, with what other nodes hold", now.name());
        new Inheritance(settings).begin("the node began with what other nodes hold");
        directory.become(new PeerName(now.name(), generation));
      }
    }
  }

  /** Whether others have a group already. Whoever listens is waited for, since on a busy machine an answer may take long. */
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
      LOG.info("node {} waits for an answer of {}, to learn whether there is a cluster", settings.self(), silent);
      StoreRebuild.pause();
    }
  }

  /** What only shows beside the store: entries that it holds and the Raft log lost. */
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
    // Should this process end on the way, the next one goes on with it.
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
    LOG.error("node {} must be replaced: {}; it asks the leader, and touches nothing until it may", now, damage);
    // Who began alone does not know which generation the others take it for.
    PeerRpc.Kind kind = Marker.alone(settings).reason().isPresent() ? PeerRpc.Kind.BEGIN : PeerRpc.Kind.GIVE_UP;
    PeerName next;
    try (PeerBroadcast questions = questions()) {
      next = new PeerName(now.name(), Math.max(1, consent(questions, kind, new AdmissionRequest(now, damage))));
    }
    // Should this process end from here on, the fence has the next one ask again, as whatever it finds itself to be.
    Marker.fence(settings).set(damage);
    boolean inherited = isInherited();
    Quarantine kept = new Quarantine(settings);
    Path raft = kept.replaced(directory.group(), "raft");
    Path store = kept.replaced(files.directory(), "store");
    if (inherited) {
      kept.delete();
    }
    // All that it will hold comes from others.
    new Inheritance(settings).begin("the node started anew, with what other nodes hold");
    directory.become(next);
    Marker.rebuildStore(settings).clear();
    Marker.alone(settings).clear();
    Marker.fence(settings).clear();
    LOG.warn("node {} comes back empty, as generation {}: {}; {}", now.name(), next.generation(), damage,
        inherited
            ? "what it held came from another node, and is not kept"
            : "what it held is kept in " + raft + " and " + store);
  }

  /** What came from other nodes is not kept beside: it may hold what this node had erased, and would not be erased there. */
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
        LOG.warn("node {} waits for consent, since {}; {}", request.who(), request.reason(),
            String.join("; ", refusals));
        said = refusals;
      }
      StoreRebuild.pause();
    }
  }
}
