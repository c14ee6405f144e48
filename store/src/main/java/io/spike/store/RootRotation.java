package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.log.LogStore;
import io.spike.store.projection.KeyRing;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the proposals that rotate the root key: start, rewrap all other keys, close. Also reads each root key's share
 * set, the Shamir polynomial from which its shards are computed. Each root key has a number, its epoch. Thread-safe.
 *
 * <p>Methods that need a key throw {@link SealedException} while the store is sealed.
 */
public final class RootRotation {

  /** A rotation collects the wrapped keys of several entries in one. This keeps it far below the entry size limit. */
  private static final int MAX_KEYS = 2048;
  private static final Logger LOG = LoggerFactory.getLogger(RootRotation.class);

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;

  RootRotation(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /**
   * Builds the control proposal that makes a new root key current.
   *
   * @param rootEpoch epoch of the new root key, which the commitments are bound to
   * @param key the new root key; the caller keeps ownership
   * @param threshold k of its share set
   * @param shardCommitments commitments of shards 1..n
   * @param coefficients c1..c(k-1) of its share set; the caller keeps ownership
   * @param requestId see {@link #priorRequest}
   * @throws IllegalStateException if {@code rootEpoch} is not the next epoch
   */
  public byte[] proposeStart(int rootEpoch, SecretBytes key, int threshold, List<byte[]> shardCommitments,
      SecretBytes coefficients, Caller caller, RotationMode mode, String requestId) {
    UnsealedState unsealedState = unsealed.get();
    RootKey current = unsealedState.keys().root();
    if (rootEpoch != current.epoch() + 1) {
      throw new IllegalStateException("root epoch " + Integer.toUnsignedString(rootEpoch)
          + " does not follow the current epoch " + Integer.toUnsignedString(current.epoch()));
    }
    try (RootKey next = new RootKey(key.duplicate(), current.clusterId(), rootEpoch);
        SecretBytes old = coefficients(current.epoch())) {
      return ClusterProposals.startRootRotation(current, next, systemKeys(unsealedState), caller, threshold,
          shardCommitments,
          coefficients, old, mode, requestId);
    }
  }

  /**
   * Builds the control proposal that rewraps the next keys with the current root key.
   *
   * @param maxEntries maximum number of entries whose keys are rewrapped
   * @return empty if none are left
   */
  public Optional<byte[]> proposeRewrap(Caller caller, int maxEntries) {
    UnsealedState unsealedState = unsealed.get();
    List<Long> entries = new ArrayList<>();
    List<WrappedKey> wrapped = new ArrayList<>();
    long started = cluster().root().startSequence();
    log.scanWrappedKeys((sequence, stored) -> {
      List<WrappedKey> row = WrappedKeyRows.read(log, sequence, stored);
      boolean full = entries.size() == maxEntries || !entries.isEmpty() && wrapped.size() + row.size() > MAX_KEYS;
      if (sequence >= started || full) {
        return false;
      }
      entries.add(sequence);
      for (WrappedKey key : row) {
        if (key.type() != WrappedKey.Type.SHARE_SET) {
          wrapped.add(rewrap(unsealedState, log.requireEntry(sequence).event(), key));
        }
      }
      return true;
    });
    return entries.isEmpty()
        ? Optional.empty()
        : Optional.of(new ControlProposalBuilder(unsealedState.keys().root(), systemKeys(unsealedState), caller,
            new ClusterEvent.KeysRewrapped(unsealedState.keys().root().epoch(), entries)).keys(wrapped).encrypt());
  }

  private static WrappedKey rewrap(UnsealedState unsealedState, Event source, WrappedKey key) {
    RootKey wrapping;
    try {
      wrapping = unsealedState.keys().roots().of(key.rootEpoch());
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap a key of tenant " + key.tenant() + ": " + e.getMessage(), e);
    }
    if (KeyRing.canIntroduce(source, key)) {
      try (SecretBytes plainKey = wrapping.unwrap(key)) {
        return unsealedState.keys().root().wrap(key.type(), key.tenant(), key.keyEpoch(), plainKey);
      } catch (DecryptionException _) {
        LOG.error("cannot unwrap a key of tenant {}; keeping it without rewrapping",
            Integer.toUnsignedString(key.tenant()));
      }
    }
    // The key is unusable either way, and must not block the rotation of all other keys.
    return new WrappedKey(key.type(), key.tenant(), key.keyEpoch(), unsealedState.keys().root().epoch(),
        key.encrypted());
  }

  /**
   * Builds the control proposal that closes the rotation.
   *
   * @param dropsOldRecovery whether to close it before recovery shards of the new share set are issued
   * @param requestId see {@link #priorRequest}
   */
  public byte[] proposeClose(Caller caller, boolean dropsOldRecovery, String requestId) {
    UnsealedState unsealedState = unsealed.get();
    try (SecretBytes coefficients = coefficients(unsealedState.keys().root().epoch())) {
      RootKey root = unsealedState.keys().root();
      List<WrappedKey> keys = new ArrayList<>(List.of(root.wrap(WrappedKey.Type.SHARE_SET, 0, 0, coefficients)));
      WrappedKeyRows.newestTokenKey(log).filter(key -> key.keyEpoch() == root.epoch()).ifPresent(keys::add);
      return new ControlProposalBuilder(root, systemKeys(unsealedState), caller,
          new ClusterEvent.RootRotationClosed(root.epoch(), dropsOldRecovery)).requestId(requestId)
          .keys(keys).encrypt();
    }
  }

  /** How a request relates to the latest rotation. */
  public enum PriorRequest {
    /** Unrelated. */
    NONE,
    /** This request started or closed it. The response was lost; do not execute it again. */
    SAME_REQUEST,
    /** A different request with the same caller and request ID started or closed it. */
    DIFFERENT_REQUEST
  }

  /** Whether {@code caller} used this request ID before, and whether for the same request. */
  public PriorRequest priorRequest(Caller caller, String requestId, boolean dropsOldRecovery) {
    TenantKeys keys = systemKeys(unsealed.get());
    BlindedName request = keys.blindRequestId(requestId);
    BlindedName actor = keys.blindActor(caller.spiffeId());
    Cluster cluster = cluster();
    for (long sequence = cluster.lastSequence(); sequence >= cluster.root().startSequence();) {
      Entry entry = log.requireEntry(sequence);
      if (entry.header().request().equals(request) && entry.header().actor().equals(actor)) {
        boolean same = switch (entry.event()) {
          case ClusterEvent.RootRotationStarted e -> e.dropsOldRecovery() == dropsOldRecovery;
          case ClusterEvent.RootRotationClosed e -> e.dropsOldRecovery() == dropsOldRecovery;
          default -> false;
        };
        return same ? PriorRequest.SAME_REQUEST : PriorRequest.DIFFERENT_REQUEST;
      }
      sequence = entry.header().previousSequence();
    }
    return PriorRequest.NONE;
  }

  /**
   * The coefficients c1..c(k-1) of an open epoch's share set, 32 bytes each; the caller closes them.
   *
   * @throws IllegalStateException if the log has none or they cannot be decrypted
   */
  SecretBytes coefficients(int rootEpoch) {
    UnsealedState unsealedState = unsealed.get();
    List<WrappedKey> shareSets = new ArrayList<>();
    log.scanWrappedKeys((sequence, stored) -> {
      WrappedKeyRows.read(log, sequence, stored).stream()
          .filter(key -> key.type() == WrappedKey.Type.SHARE_SET && key.rootEpoch() == rootEpoch)
          .forEach(shareSets::add);
      return true;
    });
    String failure = "not found in the log";
    for (WrappedKey shareSet : shareSets) {
      try {
        return unsealedState.keys().roots().unwrap(shareSet);
      } catch (DecryptionException e) {
        failure = String.valueOf(e.getMessage());
      }
    }
    throw new IllegalStateException(
        "cannot load the share set of root epoch " + Integer.toUnsignedString(rootEpoch) + ": " + failure);
  }

  /** All root epochs, newest first, read from the log's unencrypted events. */
  public List<RootEpoch> epochs() {
    return epochsOf(log);
  }

  /** Like {@link #epochs()}, for any initialized log. */
  public static List<RootEpoch> epochsOf(LogStore log) {
    List<RootEpoch> epochs = new ArrayList<>();
    for (long sequence = log.state().requireCluster().lastSequence(); sequence != 0;) {
      Entry entry = log.requireEntry(sequence);
      switch (entry.event()) {
        case ClusterEvent.Initialized e ->
          epochs.add(new RootEpoch(entry.header().rootEpoch(), e.shares(), e.threshold(),
              e.keyCheck(), e.shardCommitments(), sequence));
        case ClusterEvent.RootRotationStarted e -> epochs.add(new RootEpoch(e.rootEpoch(), e.shares(), e.threshold(),
            e.keyCheck(), e.shardCommitments(), sequence));
        default -> {
        }
      }
      sequence = entry.header().previousSequence();
    }
    return epochs;
  }

  /** Log time at which the root key became current, in nanoseconds since 1970. */
  public long currentKeyCreationTime() {
    return log.requireEntry(cluster().root().startSequence()).header().logTime();
  }

  private Cluster cluster() {
    return log.state().requireCluster();
  }

  private static TenantKeys systemKeys(UnsealedState unsealedState) {
    return SealManager.requireKeys(unsealedState, 0);
  }
}
