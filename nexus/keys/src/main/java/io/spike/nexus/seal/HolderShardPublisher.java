package io.spike.nexus.seal;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.HolderShardFile;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.IssuedShards;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.RotationMode;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's steps for holders: keeps their shards at the backup target, records that in the log, and replaces a root
 * key that a former holder has a shard of. Not thread-safe.
 */
public final class HolderShardPublisher {

  private static final Logger LOG = LoggerFactory.getLogger(HolderShardPublisher.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final EventStore store;
  private final LogWriter writer;
  private final RootRotations rotations;
  private final Caller self;
  /** Only its holder can verify a file, so a new leader writes its own instead of trusting those that it finds. */
  private final Map<HolderShardFile, byte[]> written = new HashMap<>();

  /** @param self this node's SPIFFE ID */
  public HolderShardPublisher(EventStore store, LogWriter writer, RootRotations rotations, String self) {
    this.store = store;
    this.writer = writer;
    this.rotations = rotations;
    this.self = new Caller(self, "holders of recovery shards", "");
  }

  /** Uploads the files that are missing or changed, and lets a rotation close once it has read all of them back. */
  public void publish(BackupCatalog catalog) throws Exception {
    // In this order, so that a key from after a removal never meets the list from before it.
    Cluster cluster = store.state().requireCluster();
    HolderRegistration registration = HolderRegistration.of(store.metadata().holders());
    written.keySet().retainAll(Set.copyOf(HolderShardFile.list(catalog)));
    written.keySet().removeIf(file -> file.rootEpoch() < cluster.rootEpoch() - 1);
    for (RootEpoch root : cluster.validRootEpochs()) {
      if (registration.canReceive(root, cluster)) {
        upload(catalog.target(), root, registration, registration.confirmed().stream()
            .map(holder -> HolderShardFile.of(catalog, root.number(), registration, holder)).toList());
      }
    }
    if (registration.canReceive(cluster.root(), cluster) && !cluster.isFrozen()
        && !IssuedShards.since(store.log(), cluster.root()).stored().contains(cluster.rootEpoch())) {
      Outcome outcome = writer.submitControlEntry(
          () -> store.controlProposals().recordHolderShardsStored(self, cluster.rootEpoch()),
          Instant.now().plus(TIMEOUT));
      if (outcome instanceof Outcome.Refused refused) {
        throw new IllegalStateException("cannot record the holders' shards: " + refused.refusal());
      }
    }
  }

  private void upload(BackupTarget target, RootEpoch root, HolderRegistration registration, List<HolderShardFile> files)
      throws IOException, InterruptedException {
    List<byte[]> messages = List.of();
    for (int i = 0; i < files.size(); i++) {
      HolderShardFile file = files.get(i);
      if (!written.containsKey(file) || !Arrays.equals(written.get(file), file.read(target))) {
        messages = messages.isEmpty() ? HolderShards.encrypt(store, root, registration) : messages;
        file.writeAndReadBack(target, messages.get(i));
        written.put(file, messages.get(i));
        LOG.info("stored {}", file.name());
      }
    }
  }

  /** Waits for enough holders: a rotation that cannot close keeps the old key valid, and suspends continuous backup. */
  public void rotateIfNeeded(HolderRegistration published) throws Exception {
    Cluster cluster = store.state().requireCluster();
    if (published.needsRotation(cluster) && published.canReceiveNewKey(cluster) && cluster.rotation() == null
        && !cluster.isFrozen()) {
      rotations.start(cluster, self, RotationMode.ROUTINE, UUID.randomUUID().toString(), Instant.now().plus(TIMEOUT));
    }
  }
}
