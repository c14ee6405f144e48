package io.spike.store.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShardCommitment;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The public part of a holder's shard: {@code CLUSTER.ROOT_EPOCH.SET_NUMBER.THRESHOLD.HOLDERS_HASH.SIGNATURE}. The log
 * key signs each shard, so that a sealed node or a restore can test it alone, even with a backup that is older than the
 * share set.
 *
 * @param shareSet the label without the signature; only shards with the same one can be combined
 */
public record HolderShardLabel(String shareSet, String cluster, int rootEpoch, int setNumber, int threshold,
    String signature) {

  private static final Pattern FORMAT = Pattern.compile(
      "(([0-9a-f]{8})\\.(\\d{1,9})\\.(\\d{1,9})\\.([1-9]\\d?)\\.[0-9a-f]{16})\\.([0-9a-f]{128})");
  private static final int MAX_INDEX = 255;

  /** @param holdersHash tells apart the sets to which two restored copies have given the same number */
  public static String nameShareSet(Cluster cluster, RootEpoch root, int setNumber, int threshold, byte[] holdersHash) {
    return HexFormat.of().formatHex(cluster.clusterId(), 0, 4) + "." + root.number() + "." + setNumber + "." + threshold
        + "." + HexFormat.of().formatHex(holdersHash, 0, 8);
  }

  public static Optional<HolderShardLabel> parse(String label) {
    return Optional.of(FORMAT.matcher(label)).filter(Matcher::matches)
        .map(fields -> new HolderShardLabel(fields.group(1), fields.group(2), Integer.parseInt(fields.group(3)),
            Integer.parseInt(fields.group(4)), Integer.parseInt(fields.group(5)), fields.group(6)));
  }

  /** Includes the key's check value, because a restored copy reuses epoch numbers. */
  public static byte[] signedText(String shareSet, Cluster cluster, RootEpoch root, int index, SecretBytes shard) {
    byte[] hash = Crypto.sha256(root.keyCheck(),
        ShardCommitment.of(cluster.clusterId(), root.number(), index, shard).bytes(), shareSet.getBytes(US_ASCII));
    return ByteBuffer.allocate(Labels.HOLDER_SHARD.length() + hash.length).put(Labels.HOLDER_SHARD.bytes()).put(hash)
        .array();
  }

  /** Whether the cluster issued this shard of this root key, with this label. */
  public boolean isValidFor(Cluster issuer, RootEpoch root, long index, SecretBytes shard) {
    return root.number() == rootEpoch && index >= 1 && index <= MAX_INDEX && Ed25519.verify(issuer.logPublicKey(),
        signedText(shareSet, issuer, root, (int) index, shard), HexFormat.of().parseHex(signature));
  }

  /** Why the shard is valid for none of the target's root keys, and the next step, as a clause. */
  public String describeMismatch(Cluster target) {
    if (!HexFormat.of().formatHex(target.clusterId()).startsWith(cluster)) {
      return "it belongs to another cluster, " + cluster;
    }
    return target.validRootEpochs().stream().anyMatch(root -> root.number() == rootEpoch)
        ? "it is damaged, or of another history; select one with 'spike operator holders shard --history'"
        : "it belongs to root epoch " + rootEpoch + "; fetch the shard with 'spike operator holders shard --root-epoch "
            + target.validRootEpochs().getLast().number() + "'";
  }
}
