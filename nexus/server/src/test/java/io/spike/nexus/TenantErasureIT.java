package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditBundle;
import io.spike.api.TenantDetails;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.TenantCodecs;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.merkle.Proofs;
import io.spike.store.merkle.TreeHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No file of any node keeps an erased tenant's ciphertext or keys. Other tenants are intact, and all proofs still
 * verify.
 */
@Tag("faults")
class TenantErasureIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String TENANTS = "/v1/tenants";

  @TempDir
  private Path directory = Path.of("");

  private static TenantDetails tenant(RawHttps.Response response) throws Exception {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return TenantCodecs.ANSWER.decode(response.body().getBytes(UTF_8)).tenants().getFirst();
  }

  private static void put(RawHttps client, String path) {
    try {
      assertThat(client.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"1\"}}").status()).isEqualTo(200);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The bytes that erasure must remove: the tenant's stored payloads and its wrapped keys. */
  private static List<byte[]> traces(EventStore store, int tenant) throws Exception {
    List<byte[]> traces = new ArrayList<>();
    for (long sequence = 1; sequence <= store.state().sequence(); sequence++) {
      Header header = store.log().requireEntry(sequence).header();
      for (PayloadInfo info : header.payloads()) {
        byte[] stored = store.log().payload(sequence, info.type()).orElse(new byte[0]);
        if (info.type() == PayloadType.KEYS && stored.length > 0) {
          for (WrappedKey key : WrappedKey
              .decode(Payload.readUnencrypted(PayloadType.KEYS, info.commitment(), stored))) {
            if (key.tenant() == tenant) {
              traces.add(key.encrypted());
            }
          }
        } else if (header.tenant() == tenant && stored.length > 0) {
          traces.add(stored);
        }
      }
    }
    return traces;
  }

  @Test
  void erasureRemovesTenantFromAllFilesAndRecordsCompletion() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3, Map.of("SPIKE_NEXUS_RAFT_SNAPSHOT_ENTRIES", "5"))) {
      RawHttps pilot = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
      put(pilot, "tenants/gone/a");
      put(pilot, "tenants/gone/b");
      put(pilot, "tenants/kept/a");
      EventStore store = cluster.node(cluster.leader()).store();
      List<byte[]> gone = traces(store, store.tenants().number("gone").orElseThrow());
      assertThat(gone).hasSizeGreaterThan(6);
      assertThat(countInFiles(gone)).isEqualTo(gone.size());
      for (String node : List.of("nexus-1", "nexus-2", "nexus-3")) {
        TestCluster.await("the tenant is in the Raft log and in a snapshot of " + node, () -> {
          put(pilot, "tenants/kept/b");
          return countInFiles(gone, node + "/raft/.*/log_.*") > 0
              && countInFiles(gone, node + "/.*snapshot\\.\\d+_\\d+/.*") > 0;
        });
      }

      List<byte[]> kept = traces(store, store.tenants().number("kept").orElseThrow());

      assertThat(pilot.post(TENANTS + "?action=erase", "{\"name\":\"gone\",\"confirm\":\"kept\"}").status())
          .isEqualTo(400);
      String body = "{\"name\":\"gone\",\"confirm\":\"gone\"}";
      assertThat(tenant(pilot.post(TENANTS + "?action=erase", body)).state()).isEqualTo("erased");
      assertThat(pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/gone/a\"}").status()).isEqualTo(410);
      assertThat(pilot.post(SECRETS, "{\"path\":\"tenants/gone/a\",\"values\":{}}").body()).contains("tenant_erased");
      TestCluster.await("the erasure is certified",
          () -> store.state().tenants().values().stream()
              .anyMatch(tenant -> tenant.lifecycle().certificateSequence() != 0));

      assertThat(countInFiles(gone)).isZero();
      assertThat(countInFiles(kept)).isEqualTo(kept.size());
      assertThat(pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/kept/a\"}").body()).contains("\"v\":\"1\"");
      long certificate = tenant(pilot.post(TENANTS + "?action=get", "{\"name\":\"gone\"}")).certificate();
      for (long sequence = 1; sequence <= certificate; sequence++) {
        RawHttps.Response proof = pilot.post("/v1/audit/prove", "{\"sequence\":" + sequence + "}");
        assertThat(proof.status()).as("entry %s", sequence).isEqualTo(200);
        AuditBundle bundle = Codecs.of(AuditBundle.class).decode(proof.body().getBytes(UTF_8));
        SignedCheckpoint head = SignedCheckpoint.parse(bundle.checkpoint()).orElseThrow();
        assertThat(head.isSignedBy(store.state().requireCluster().logPublicKey())).isTrue();
        assertThat(Proofs.verifyInclusion(head.checkpoint().root(), head.checkpoint().size(), sequence - 1,
            TreeHash.leaf(bundle.entry()), bundle.inclusion())).isTrue();
        if (sequence == certificate) {
          assertThat(proof.body()).contains("TenantErasureCertified", "\"path\":\"gone\"",
              "its keys and values are in no file of nexus-1, nexus-2, nexus-3");
        }
      }
    }
  }

  /** Counts the byte strings that occur in any file of any node. */
  private int countInFiles(List<byte[]> needles) {
    return countInFiles(needles, ".*");
  }

  /** Searches only files whose path below the data directory matches {@code paths}. */
  private int countInFiles(List<byte[]> needles, String paths) {
    while (true) {
      boolean[] present = new boolean[needles.size()];
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.filter(Files::isRegularFile)
            .filter(file -> directory.relativize(file).toString().matches(paths)).toList()) {
          String text = Files.readString(file, StandardCharsets.ISO_8859_1);
          for (int i = 0; i < present.length; i++) {
            present[i] |= text.contains(new String(needles.get(i), StandardCharsets.ISO_8859_1));
          }
        }
        int count = 0;
        for (boolean each : present) {
          count += each ? 1 : 0;
        }
        return count;
      } catch (NoSuchFileException _) {
        // A file was deleted or renamed during the walk; start over.
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e;
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
