package io.spike.raft.membership;

import io.spike.raft.marker.MarkerFile;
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
 * Announces this node's address to the others every second if it joined the group after its founding (generation above
 * 0) or has moved, since their settings may be outdated. While it is not a member, it also asks to join. Thread-safe.
 */
public final class JoinAnnouncer {

  private static final Logger LOG = LoggerFactory.getLogger(JoinAnnouncer.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final RaftSettings settings;
  private final PeerName self;
  private final Members members;
  private final KnownMembers knownMembers;
  private final Path logDirectory;
  private final RatisGroup group;
  private final boolean addressChanged;

  /**
   * Records the node's address; announces nothing yet.
   *
   * @param knownMembers stores the peers for a start without them
   * @param logDirectory Ratis' {@code current} directory
   */
  public JoinAnnouncer(RaftSettings settings, PeerName self, Members members, KnownMembers knownMembers,
      Path logDirectory,
      RatisGroup group) throws IOException {
    this.settings = settings;
    this.self = self;
    this.members = members;
    this.knownMembers = knownMembers;
    this.logDirectory = logDirectory;
    this.group = group;
    String address = settings.localMember().raftAddress();
    MarkerFile addressMarker = MarkerFile.address(settings);
    addressMarker.set(address);
    addressChanged = !addressMarker.reason().equals(Optional.of(address));
    if (addressChanged) {
      // Stays set even if it moves back: others may still use the intermediate address.
      addressMarker.replace("several");
    }
  }

  /** To be called every second. */
  public void announce() throws IOException {
    Voters voters = group.voters();
    boolean awaitingMembership = self.generation() > 0 && !voters.current().contains(self.toString());
    MarkerFile admissionMarker = MarkerFile.admitted(settings);
    boolean admitted = admissionMarker.reason().isPresent();
    if (!awaitingMembership && voters.previous().isEmpty() && admitted) {
      // Admission is valid once: a node that is removed later does not rejoin automatically.
      admissionMarker.clear();
    }
    knownMembers.save(members.all().values());
    if (self.generation() == 0 && !addressChanged) {
      // It is still at the address that every node has in its settings.
      return;
    }
    byte[] announcement = new NodeAnnouncements.Announcement(self, settings.localMember().raftAddress(),
        awaitingMembership && admitted).encode();
    for (PeerClient client : List.copyOf(members.clients().values())) {
      CompletableFuture<byte[]> response = client.send(PeerRpc.Kind.ANNOUNCE, announcement, TIMEOUT);
      if (awaitingMembership) {
        response.thenAccept(this::adoptVoters).thenCompose(_ -> join(client)).exceptionally(error -> {
          LOG.debug("join request not accepted: {}", error.getMessage());
          return null;
        });
      }
    }
  }

  private void adoptVoters(byte[] voters) {
    if (group.members().isEmpty()) {
      members.onConfiguration(MetaFiles.parseMembers(voters));
    }
  }

  /** A node that has a predecessor in the group asks to replace it. */
  private CompletableFuture<Void> join(PeerClient client) {
    return client
        .send(PeerRpc.Kind.JOIN, new AdmissionRequest(self, "it restarted with an empty store").encode(), TIMEOUT)
        .thenAccept(_ -> LOG.info("node {} is being added to the cluster by node {}", self, client.peer()));
  }

  /** Records that an operator admitted this node, which announces that from now on, even after a restart. */
  public void recordAdmission() throws IOException {
    MarkerFile.admitted(settings).set("an operator approved this node's join request");
  }

  /**
   * Whether the group neither counts on this node nor is about to add it, which is then recorded for the next start. Blocks for
   * seconds.
   */
  public boolean confirmRemoval() throws IOException {
    Voters voters = group.voters();
    if (voters.current().contains(self.toString()) || voters.previous().contains(self.toString())
        || MarkerFile.admitted(settings).reason().isPresent()) {
      return false;
    }
    Optional<String> reason = removalReason();
    if (reason.isPresent()) {
      MarkerFile.removed(settings).set(reason.get());
    }
    return reason.isPresent();
  }

  /** Why this node must exit, if its peers report that it was removed; blocks for seconds. */
  public Optional<String> removalReason() {
    List<CompletableFuture<byte[]>> responses = members.clients().values().stream()
        .map(client -> client.send(PeerRpc.Kind.VOTERS, new byte[0], TIMEOUT).exceptionally(_ -> new byte[0])).toList();
    List<byte[]> configurations = new ArrayList<>(responses.stream().map(CompletableFuture::join).toList());
    try {
      MetaFiles.readConfiguration(logDirectory).ifPresent(configurations::add);
    } catch (IOException e) {
      LOG.debug("cannot read the member list in {}: {}", logDirectory, e.getMessage());
    }
    return isRemoved(self.name(), configurations)
        ? Optional.of("node " + self.name()
            + " was removed from the cluster; to rejoin, delete its data directory and start it again")
        : Optional.empty();
  }

  /** Uses only the newest configuration: a node that was away may not know this one yet. */
  static boolean isRemoved(String name, List<byte[]> configurations) {
    return configurations.stream().filter(bytes -> MetaFiles.configurationIndex(bytes).isPresent())
        .max(Comparator.comparingLong(bytes -> MetaFiles.configurationIndex(bytes).orElseThrow()))
        .filter(newest -> MetaFiles.parseMembers(newest).stream().noneMatch(voter -> voter.id().equals(name)))
        .isPresent();
  }
}
