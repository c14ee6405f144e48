package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.testing.StoreFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node's files reveal to someone who has them but no key (docs/guarantees/threat-model.md). */
class DataAtRestTest {

  @TempDir
  private Path directory = Path.of("");

  @Test
  void hashedPathsAndCallersAreStableWithinTenantAndDifferAcrossTenants() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      int coke = f.createTenant("coke");
      Header first = written(f, pepsi, "db/creds");
      Header again = written(f, pepsi, "db/creds");
      Header other = written(f, coke, "db/creds");
      Header path = written(f, pepsi, "db/other");

      assertThat(again.stream()).isEqualTo(first.stream());
      assertThat(again.actor()).isEqualTo(first.actor());
      assertThat(other.stream()).isNotEqualTo(first.stream());
      assertThat(other.actor()).isNotEqualTo(first.actor());
      assertThat(path.stream()).isNotEqualTo(first.stream());
    }
  }

  /** The same value yields different ciphertexts, commitments and salts, so a guess cannot be checked against them. */
  @Test
  void sameValueIsStoredWithDifferentCiphertextAndHashEachTime() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Header one = written(f, 0, "db/creds");
      Header two = written(f, 0, "db/creds");
      byte[] content = "{\"v\":\"x\"}".getBytes(StandardCharsets.UTF_8);
      for (PayloadType part : List.of(PayloadType.DESCRIPTOR, PayloadType.VALUE)) {
        assertThat(commitment(one, part)).isNotEqualTo(commitment(two, part));
        assertThat(f.store.log().payload(one.sequence(), part)).isPresent();
        assertThat(commitment(one, part)).isNotEqualTo(Crypto.sha256(content));
      }
      byte[] a = f.store.log().payload(one.sequence(), PayloadType.VALUE).orElseThrow();
      byte[] b = f.store.log().payload(two.sequence(), PayloadType.VALUE).orElseThrow();
      assertThat(a).hasSameSizeAs(b);
      int equalBytes = 0;
      for (int i = 5; i < a.length; i++) {
        equalBytes += a[i] == b[i] ? 1 : 0;
      }
      assertThat(equalBytes).as("bytes shared by two encryptions of one value").isLessThan(a.length / 8);
    }
  }

  @Test
  void diskHoldsNeitherRootKeyNorItsHash() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Cluster cluster = f.store.state().cluster();
      if (cluster == null) {
        throw new AssertionError("the fixture is not initialized");
      }
      f.store.sealManager().seal();
      // Every candidate on the disk: commitments, the check value, public keys, the cluster ID and the state root.
      List<byte[]> candidates = new ArrayList<>(cluster.shardCommitments());
      candidates.addAll(List.of(cluster.keyCheck(), cluster.logPublicKey(), cluster.sealPublicKey(),
          f.store.state().root(), Arrays.copyOf(cluster.clusterId(), 32)));
      for (byte[] candidate : candidates) {
        assertThat(f.store.sealManager().unseal(SecretBytes.copyOf(candidate))).isFalse();
      }
      assertThat(f.store.sealManager().isUnsealed()).isFalse();
      try (SecretBytes key = SecretBytes.copyOf(f.rootKey())) {
        assertThat(RootKey.matches(key, cluster.clusterId(), cluster.rootEpoch(), cluster.keyCheck())).isTrue();
        assertThat(cluster.keyCheck()).isNotEqualTo(Crypto.sha256(f.rootKey()));
        // The root key has no shard-style commitment: its hash and one shard together would reveal it.
        assertThat(ShareCommitments.ofStored(cluster.clusterId(), cluster.rootEpoch(), cluster.threshold(),
            cluster.shardCommitments()).indexOf(key)).isEmpty();
      }
    }
  }

  private static Header written(StoreFixture f, int tenant, String path) {
    long sequence = f.accept(f.encrypt(tenant, StoreFixture.write(path, "{\"v\":\"x\"}"))).sequence();
    return f.store.log().entry(sequence).orElseThrow().header();
  }

  private static byte[] commitment(Header header, PayloadType part) {
    return header.payloads().stream().filter(info -> info.type() == part).map(PayloadInfo::commitment).findFirst()
        .orElseThrow();
  }
}
