package io.spike.raft.membership;

import io.spike.raft.marker.Marker;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.AdmissionRequest;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.recovery.KnownMembers;
import io.spike.raft.recovery.MetaFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that joined the group, or has moved, tells the others every second where it is: their settings may say something else. While it
 * is not in the group it also tells that it wants to be. Thread-safe.
 */
public final class Joining {

  private static final Logger LOG = LoggerFactory.getLogger(Joining.class);
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final RaftSettings settings;
  private final PeerName self;
  private final Members members;
  private final KnownMembers known;
  private final Path log;
  private final RatisGroup group;
  private final boolean moved;

  /**
   * Remembers where the node is; tells nothing yet.
   *
   * @param known remembers the others for a start without them
   * @param log Ratis' {@code current} directory
   */
  public Joining(RaftSettings settings, PeerName self, Members members, KnownMembers known, Path log,
      RatisGroup group) throws IOException {
    this.settings = settings;
    this.self = self;
    this.members = members;
    this.known = known;
    this.log = log;
    this.group = group;
    String here = settings.me().raftAddress();
    Marker places = Marker.address(settings);
    places.set(here);
    moved = !places.reason().equals(Optional.of(here));
    if (moved) {
      // Also once it is back: others may look for it where it was in between.
      places.replace("several");
    }
  }

  /** To be called every second. */
  public void look() throws IOException {
    Voters voters = group.voters();
    boolean outside = self.generation() > 0 && !voters.current().contains(self.toString());
    Marker admission = Marker.admitted(settings);
    boolean admitted = admission.reason().isPresent();
    if (!outside && voters.previous().isEmpty() && admitted) {
      // It holds for one time: whoever is removed later does not come back by itself.
      admission.clear();
    }
    known.note(members.all().values());
    if (self.generation() == 0 && !moved) {
      // It is where the settings of all have it, each as it reaches it.
      return;
    }
    byte[] announcement = new Newcomers.Announcement(self, settings.me().raftAddress(), outside && admitted).encode();
    for (PeerClient client : List.copyOf(members.clients().values())) {
      CompletableFuture<byte[]> told = client.ask(PeerRpc.Kind.ANNOUNCE, announcement, LIMIT);
      if (outside) {
        told.thenAccept(this::learn).thenCompose(_ -> join(client)).exceptionally(error -> {
          LOG.debug("not taken in: {}", error.getMessage());
          return null;
        });
      }
    }
  }

  private void learn(byte[] voters) {
    if (group.members().isEmpty()) {
      members.configured(MetaFiles.members(voters));
    }
  }

  /** Whoever has a predecessor in the group asks for its place. */
  private CompletableFuture<Void> join(PeerClient client) {
    return client.ask(PeerRpc.Kind.JOIN, new AdmissionRequest(self, "it starts anew").encode(), LIMIT)
        .thenAccept(_ -> LOG.info("node {} is being taken in by node {}", self, client.peer()));
  }

  /** An operator lets this node join; it says so from now on, also after a restart. */
  public void admit() throws IOException {
    Marker.admitted(settings).set("an operator has let this node join");
  }

  /** Why this node must end, if others say that it is no member any more; blocks for seconds. */
  public Optional<String> removed() {
    List<CompletableFuture<byte[]>> asked = members.clients().values().stream()
        .map(client -> client.ask(PeerRpc.Kind.VOTERS, new byte[0], LIMIT).exceptionally(_ -> new byte[0])).toList();
    List<byte[]> configurations = new ArrayList<>(asked.stream().map(CompletableFuture::join).toList());
    try {
      MetaFiles.read(log).ifPresent(configurations::add);
    } catch (IOException e) {
      LOG.debug("the members that this node knew in {} cannot be read: {}", log, e.getMessage());
    }
    return isRemoved(self.name(), configurations)
        ? Optional.of("node " + self.name() + " is no member of the cluster any more: to have it join again, delete its"
            + " data directory and start it")
        : Optional.empty();
  }

  /** By the newest configuration alone: a node that was away may not know of this one yet. */
  static boolean isRemoved(String name, List<byte[]> configurations) {
    return configurations.stream().filter(bytes -> MetaFiles.configuration(bytes).isPresent())
        .max(Comparator.comparingLong(bytes -> MetaFiles.configuration(bytes).orElseThrow()))
        .filter(newest -> MetaFiles.members(newest).stream().noneMatch(voter -> voter.id().equals(name))).isPresent();
  }
}
