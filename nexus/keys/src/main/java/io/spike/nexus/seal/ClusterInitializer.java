package io.spike.nexus.seal;

import io.spike.api.Reason;
import io.spike.keeper.ShareSet;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.SameRelease;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes a cluster with the root key that the Bootstrap program generated and that the caller proves to know. The
 * key is reconstructed from the Keepers, servers that each hold one Shamir shard. Thread-safe; any node may try, and
 * the first proposal in the log wins.
 *
 * <p>Bootstrap's shards only deliver the key: the cluster then generates a new random share set.
 */
final class ClusterInitializer {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterInitializer.class);
  private static final int CLUSTER_ID_BYTES = 16;
  private static final int FIRST_EPOCH = 1;

  private final EventStore store;
  private final RaftNode raft;
  private final LogReader reader;
  private final ShardCollector collector;
  private final int threshold;
  private final int shares;
  private final SecureRandom random = new SecureRandom();

  ClusterInitializer(EventStore store, RaftNode raft, LogReader reader, ShardCollector collector, int threshold,
      int shares) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.collector = collector;
    this.threshold = threshold;
    this.shares = shares;
  }

  /**
   * Returns once the cluster is initialized in this node's state, by this call or another.
   *
   * @param isCallersKey tests whether a candidate is the key that the caller knows
   * @param caller the actor for the log entry: this node's ID, with a note on what triggered the initialization
   * @throws Failure if the Keepers' shards yield no such key
   */
  void initialize(Predicate<SecretBytes> isCallersKey, Caller caller, Instant deadline) throws Exception {
    reader.catchUp(deadline);
    if (store.state().cluster() != null) {
      return;
    }
    SameRelease.require(raft, store.log().maxFeatureLevel(), deadline);
    Optional<SecretBytes> candidate = collector.collectOnce(isCallersKey);
    if (candidate.isEmpty()) {
      throw Failure.notReady(Reason.UNINITIALIZED,
          "the Keepers do not hold the required " + threshold + " shards of the root key used for this request");
    }
    try (SecretBytes key = candidate.get()) {
      Outcome outcome = Outcome.decode(Await.on(raft.submit(buildProposal(key, caller), deadline), deadline));
      long sequence = switch (outcome) {
        case Outcome.Accepted a -> a.sequence();
        case Outcome.Refused(Refusal.AlreadyInitialized _, long seen, long _) -> seen;
        case Outcome.Refused r -> throw new IllegalStateException("initialization was rejected: " + r.refusal());
      };
      Await.on(store.log().await(sequence), deadline);
      // Another key may have won; this one then decrypts nothing and is wiped.
      if (store.sealManager().unseal(key.duplicate())) {
        LOG.info("initialized the cluster with a root key threshold of {} of {} shards; this node is unsealed",
            threshold,
            shares);
      } else {
        LOG.warn("the cluster was initialized with a different root key; discarding the key from this request");
      }
    }
  }

  private byte[] buildProposal(SecretBytes key, Caller caller) {
    byte[] clusterId = Crypto.random(CLUSTER_ID_BYTES);
    try (RootKey root = new RootKey(key.duplicate(), clusterId, FIRST_EPOCH);
        ShareSet shareSet = Shamir.newShareSet(key, threshold, shares, random)) {
      List<Shard> shards = shareSet.shards(key);
      try {
        List<byte[]> commitments = ShareCommitments
            .of(clusterId, FIRST_EPOCH, threshold, shards.stream().map(Shard::value).toList()).stored();
        return shareSet.coefficients().use(coefficients -> ClusterProposals.initialize(root, threshold, commitments,
            coefficients, store.log().maxFeatureLevel(), caller));
      } finally {
        shards.forEach(Shard::close);
      }
    }
  }
}
