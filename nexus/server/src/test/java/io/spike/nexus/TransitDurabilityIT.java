package io.spike.nexus;

import static io.spike.nexus.TransitCaller.pilot;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.api.TenantImportRequest;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.backup.BackupFile;
import io.spike.store.entry.EntryKind;
import io.spike.testkit.BoundarySizes;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Transit keys across rotations of the keys above them, restarts, backups and tenant moves. */
@ExtendWith(SharedCluster.class)
@Tag("faults")
class TransitDurabilityIT {

  private static final String ROLES = "spiffe://spike.ist/spike/pilot/role/";

  @TempDir
  Path data;

  private static byte[] ok(Response response) {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response.bytes();
  }

  private static List<Loss> move(TestCluster source, TestCluster target, String tenant, boolean dryRun)
      throws Exception {
    RawHttps from = source.client(0, TestCluster.SUPERUSER);
    RawHttps to = target.client(0, TestCluster.SUPERUSER);
    String recipient = to.get(Routes.TENANT_IMPORT_KEY).body().strip();
    List<Loss> losses = new ArrayList<>();
    String next = "";
    do {
      TenantExportAnswer chunk = Codecs.of(TenantExportAnswer.class).decode(ok(from.post(Routes.TENANT_EXPORT,
          new String(
              Codecs.of(TenantExportRequest.class).encode(new TenantExportRequest(tenant, recipient, next, false)),
              UTF_8))));
      losses.addAll(Codecs.of(TenantImportAnswer.class).decode(ok(to.post(Routes.TENANT_IMPORT, new String(
          Codecs.of(TenantImportRequest.class)
              .encode(new TenantImportRequest(Objects.requireNonNull(chunk.part()), "", dryRun, List.of(), false)),
          UTF_8)))).notCarried());
      next = chunk.next();
    } while (!next.isEmpty());
    return losses;
  }

  @Test
  void moveCarriesKeysAndNeverReplacesVersion(TestCluster source) throws Exception {
    String tenant = "transit-moved";
    TransitCaller from = pilot(source, 0, tenant);
    String first = from.encrypt("k", "first");
    try (TestCluster target = TestCluster.ready(data, 1)) {
      TransitCaller to = pilot(target, 0, tenant);
      assertThat(move(source, target, tenant, false)).isEmpty();
      assertThat(to.decrypt("k", first)).isEqualTo("first");

      from.rotate("k");
      String second = from.encrypt("k", "second");
      assertThat(move(source, target, tenant, true)).isEmpty();
      to.tryDecrypt(400, "k", second);
      assertThat(move(source, target, tenant, false)).isEmpty();
      assertThat(to.decrypt("k", second)).isEqualTo("second");

      from.rotate("k");
      to.rotate("k");
      String local = to.encrypt("k", "local");
      assertThat(move(source, target, tenant, false)).extracting(Loss::what).containsExactly("transit key k");
      assertThat(to.decrypt("k", local)).isEqualTo("local");
    }
  }

  @Test
  @Tag("nightly")
  void derivedKeysSurviveMove(TestCluster source) throws Exception {
    String tenant = "transit-derived";
    String request = "{'plaintext':'aGk=','context':'YQ=='}";
    String ciphertext = VaultCalls.text(pilot(source, 0, tenant).call(200, "POST encrypt/k", request), "data",
        "ciphertext");
    try (TestCluster target = TestCluster.ready(data, 1)) {
      assertThat(move(source, target, tenant, false)).isEmpty();
      TransitCaller to = pilot(target, 0, tenant);
      to.call(200, "POST decrypt/k", "{'ciphertext':'" + ciphertext + "','context':'YQ=='}");
      to.call(400, "POST decrypt/k", "{'ciphertext':'" + ciphertext + "','context':'Yg=='}");
    }
  }

  @Test
  @Tag("nightly")
  void mountedAndImportedKeysSurviveMove(TestCluster source) throws Exception {
    String tenant = "transit-typed";
    String alias = "{'tenant':'transit-typed','path':'sops','type':'transit'}";
    String mounted = "{'tenant':'transit-typed','name':'sops/k'}";
    Map<String, String> requests = Map.of(MountEndpoints.PUT_MOUNT.target(), alias,
        CipherEndpoints.CREATE_TRANSIT_KEY.target(), mounted, VaultKeyImportIT.IMPORT,
        VaultKeyImportIT.key(tenant, "k"));
    try (TestCluster target = TestCluster.ready(data, 1)) {
      AuditCaller from = new AuditCaller(source, TestCluster.SUPERUSER);
      AuditCaller to = new AuditCaller(target, TestCluster.SUPERUSER);
      for (Map.Entry<String, String> request : requests.entrySet()) {
        from.ok(request.getKey(), request.getValue());
      }
      String ciphertext = VaultCalls.text(from.ok("/v1/transit-typed/sops/encrypt/k", "{'plaintext':''}"), "data",
          "ciphertext");
      assertThat(move(source, target, tenant, false)).extracting(Loss::what).containsExactly("mount alias sops/");
      to.ok(MountEndpoints.PUT_MOUNT.target(), alias);
      assertThat(move(source, target, tenant, false)).isEmpty();
      to.ok("/v1/transit-typed/sops/decrypt/k", "{'ciphertext':'" + ciphertext + "'}");
      to.ok("/v1/transit-typed/transit/decrypt/k", VaultKeyImportIT.DECRYPTION);
    }
  }

  @Test
  @Tag("nightly")
  void moveCarriesKeysAroundChunkLimit(TestCluster source) throws Exception {
    try (TestCluster target = TestCluster.ready(data, 1)) {
      for (int count : BoundarySizes.around(100)) {
        String tenant = "transit-many-" + count;
        List<String> ciphertexts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
          ciphertexts.add(pilot(source, 0, tenant).encrypt("k" + i, "a"));
        }
        assertThat(move(source, target, tenant, false)).isEmpty();
        for (int i = 0; i < count; i++) {
          assertThat(pilot(target, 0, tenant).decrypt("k" + i, ciphertexts.get(i))).isEqualTo("a");
        }
      }
    }
  }

  @Test
  void keysSurviveTenantAndRootRotationAndRestart() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      TransitCaller pilot = pilot(cluster, 0, "acme");
      String ciphertext = pilot.encrypt("k", "a");
      AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      admin.ok(Routes.OPERATOR_ROTATE, "{'key':'tenant','tenant':'acme'}");
      awaitEntry(cluster, EntryKind.TENANT_KEY_RETIRED);
      admin.ok(Routes.OPERATOR_ROTATE, "{'key':'root','dropOldRecovery':true}");
      awaitEntry(cluster, EntryKind.ROOT_ROTATION_CLOSED);
      cluster.stop(0);
      cluster.restart(0);
      cluster.awaitServing();
      assertThat(pilot.decrypt("k", ciphertext)).isEqualTo("a");
    }
  }

  private static void awaitEntry(TestCluster cluster, EntryKind kind) {
    TestCluster.await("an entry of kind " + kind,
        () -> LongStream.rangeClosed(1, cluster.node(0).store().state().sequence())
            .mapToObj(cluster.node(0).store().log()::entry).flatMap(Optional::stream)
            .anyMatch(entry -> entry.header().kind() == kind));
  }

  @Test
  void versionLostInRestoreIsReportedEvenIfItsNumberIsReused() throws Exception {
    List<byte[]> chunks = new ArrayList<>();
    List<byte[]> shards;
    String saved;
    String lost;
    try (TestCluster old = TestCluster.ready(data.resolve("old"), 1)) {
      TransitCaller pilot = pilot(old, 0, "acme");
      saved = pilot.encrypt("k", "saved");
      BackupFile.read(
          new ByteArrayInputStream(ok(old.client(0, TestCluster.SUPERUSER).octets(Routes.BACKUP_SAVE, new byte[0]))),
          (_, chunk) -> chunks.add(chunk));
      pilot.rotate("k");
      lost = pilot.encrypt("k", "lost");
      shards = List.copyOf(Objects.requireNonNull(Codecs.of(RecoverAnswer.class)
          .decode(ok(old.client(0, ROLES + "recover").post(Routes.OPERATOR_RECOVER, "{}"))).shards()).values());
    }
    try (TestCluster fresh = TestCluster.uninitialized(data.resolve("fresh"), 1)) {
      RawHttps restorer = fresh.client(0, ROLES + "restore");
      for (byte[] chunk : chunks) {
        ok(restorer.octets(Routes.BACKUP_RESTORE, chunk));
      }
      for (int i = 0; i < 2; i++) {
        try (RestoreRequest request = new RestoreRequest(i + 1, shards.get(i).clone(), "")) {
          ok(restorer.post(Routes.OPERATOR_RESTORE,
              new String(Codecs.of(RestoreRequest.class).encode(request), UTF_8)));
        }
      }
      fresh.awaitServing();
      TransitCaller pilot = pilot(fresh, 0, "acme");
      assertThat(pilot.decrypt("k", saved)).isEqualTo("saved");
      assertThat(pilot.tryDecrypt(400, "k", lost).body()).contains("too new", "backup was restored");
      pilot.rotate("k");
      assertThat(pilot.tryDecrypt(400, "k", lost).body()).contains("did not create", "backup was restored");
    }
  }
}
