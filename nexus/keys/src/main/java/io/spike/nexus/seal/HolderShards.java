package io.spike.nexus.seal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardText;
import io.spike.keeper.ShareSet;
import io.spike.nexus.backup.OpenPgpMessages;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.ShardHolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Splits a root key among its holders, and returns only ciphertext. Every node computes the same shards. */
final class HolderShards {

  private HolderShards() {}

  /** One OpenPGP message for each confirmed holder, in order. */
  static List<byte[]> encrypt(EventStore store, RootEpoch root, HolderRegistration registration) throws IOException {
    Cluster cluster = store.state().requireCluster();
    List<ShardHolder> holders = registration.confirmed();
    String name = HolderShardLabel.nameShareSet(cluster, root, registration.setNumber(), registration.threshold(),
        Crypto
            .sha256(holders.stream().map(holder -> holder.key().encryptionKey().toByteArray()).toArray(byte[][]::new)));
    byte[] context = ByteBuffer.allocate(Labels.HOLDER_SHARE_SET.length() + name.length())
        .put(Labels.HOLDER_SHARE_SET.bytes()).put(name.getBytes(US_ASCII)).array();
    List<Shard> shards;
    try (SecretBytes key = RootKeyAccess.of(store).copy(root.number());
        ShareSet set = Shamir.deriveShareSet(key, registration.threshold(), holders.size(), cluster.clusterId(),
            context)) {
      shards = set.shards(key);
    }
    try {
      List<byte[]> messages = new ArrayList<>();
      for (Shard shard : shards) {
        messages.add(encrypt(shard, store.backups().labelHolderShard(name, root, shard.index(), shard.value()),
            holders.get(shard.index() - 1)));
      }
      return messages;
    } finally {
      shards.forEach(Shard::close);
    }
  }

  private static byte[] encrypt(Shard shard, String label, ShardHolder holder) throws IOException {
    byte[] text = ShardText.printLine(shard, label);
    try {
      return OpenPgpMessages.encrypt(holder.key(), text);
    } finally {
      Crypto.wipe(text);
    }
  }
}
