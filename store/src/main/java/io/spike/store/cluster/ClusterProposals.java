package io.spike.store.cluster;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Builds the two Raft proposals that introduce a root key: cluster initialization and the start of a root key rotation.
 */
public final class ClusterProposals {

  private static final int FIRST_EPOCH = 1;
  private static final int RAW_KEY_BYTES = 32;

  private ClusterProposals() {}

  /**
   * Builds the proposal that initializes the cluster. Generates tenant 0's keys, the log key and the seal-time key.
   *
   * @param root the root key of epoch 1, for a fresh random cluster ID
   * @param threshold number of shards needed to reconstruct the key, k
   * @param shardCommitments commitments of shards 1..n
   * @param coefficients c1..c(k-1) of the share set, 32 bytes each, big-endian; the caller wipes them
   * @param caller this node; its {@code policy} field holds the reason for the audit record
   */
  public static byte[] initialize(RootKey root, int threshold, List<byte[]> shardCommitments, byte[] coefficients,
      int featureLevel, Caller caller) {
    KeyPair log = keyPair("Ed25519");
    KeyPair sealTime = keyPair("X25519");
    try (SecretBytes tenantKey = Crypto.randomKey();
        SecretBytes nameKey = Crypto.randomKey();
        SecretBytes cipherKey = Crypto.randomKey();
        SecretBytes shareSet = SecretBytes.copyOf(coefficients);
        TenantKeys keys = new TenantKeys(0, root.clusterId(), FIRST_EPOCH, tenantKey,
            nameKey.duplicate())) {
      List<WrappedKey> wrapped = List.of(root.wrap(WrappedKey.Type.TENANT, 0, FIRST_EPOCH, tenantKey),
          root.wrap(WrappedKey.Type.CIPHER, 0, FIRST_EPOCH, cipherKey),
          root.wrap(WrappedKey.Type.NAME, 0, 0, nameKey), wrapPrivate(root, WrappedKey.Type.LOG, log),
          wrapPrivate(root, WrappedKey.Type.SEAL_TIME, sealTime), root.wrap(WrappedKey.Type.SHARE_SET, 0, 0, shareSet));
      ClusterEvent initialized = new ClusterEvent.Initialized(root.clusterId(), shardCommitments.size(), threshold,
          RootKey.keyCheck(root.key(), root.clusterId(), root.epoch()), shardCommitments, rawPublicKey(log),
          rawPublicKey(sealTime), featureLevel);
      return new ControlProposalBuilder(root, keys, caller, initialized).keys(wrapped).encrypt();
    }
  }

  /**
   * Builds the proposal that starts a root key rotation.
   *
   * @param current the root key being replaced
   * @param next the root key of the next epoch
   * @param threshold k of the new share set
   * @param shardCommitments commitments of shards 1..n of the new share set
   * @param coefficients of the new share set, as for {@link #initialize}; the caller closes them
   * @param currentCoefficients the same for the share set being replaced
   * @param requestId identifies the request when it is retried
   */
  public static byte[] startRootRotation(RootKey current, RootKey next, TenantKeys system, Caller caller, int threshold,
      List<byte[]> shardCommitments, SecretBytes coefficients, SecretBytes currentCoefficients,
      RotationMode mode, String requestId) {
    ClusterEvent started = new ClusterEvent.RootRotationStarted(next.epoch(), shardCommitments.size(), threshold,
        RootKey.keyCheck(next.key(), next.clusterId(), next.epoch()), shardCommitments,
        mode == RotationMode.WITHOUT_RECOVERY_SHARDS);
    List<WrappedKey> keys = new ArrayList<>(
        List.of(next.wrap(WrappedKey.Type.SHARE_SET, 0, 0, coefficients), current.wrapRootKey(next),
            next.wrapRootKey(current),
            current.wrap(WrappedKey.Type.SHARE_SET, 0, 0, currentCoefficients)));
    if (mode == RotationMode.AFTER_COMPROMISE) {
      try (SecretBytes tokenKey = Crypto.randomKey()) {
        keys.add(next.wrap(WrappedKey.Type.TOKEN, 0, next.epoch(), tokenKey));
      }
    }
    return new ControlProposalBuilder(current, system, caller, started).requestId(requestId).keys(keys).encrypt();
  }

  private static WrappedKey wrapPrivate(RootKey root, WrappedKey.Type type, KeyPair pair) {
    byte[] pkcs8 = pair.getPrivate().getEncoded();
    try (SecretBytes secret = SecretBytes.copyOf(pkcs8)) {
      return root.wrap(type, 0, FIRST_EPOCH, secret);
    } finally {
      Crypto.wipe(pkcs8);
    }
  }

  /** Both curves' SubjectPublicKeyInfo ends with the 32 raw bytes (RFC 8410). */
  private static byte[] rawPublicKey(KeyPair pair) {
    byte[] spki = pair.getPublic().getEncoded();
    return Arrays.copyOfRange(spki, spki.length - RAW_KEY_BYTES, spki.length);
  }

  private static KeyPair keyPair(String algorithm) {
    try {
      return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(algorithm + " is not available in this JVM", e);
    }
  }
}
