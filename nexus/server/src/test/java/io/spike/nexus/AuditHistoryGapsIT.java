package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportRequest;
import io.spike.api.wire.Codecs;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.FeatureLevel;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Audit results report the periods that only another cluster has recorded. */
@ExtendWith(SharedCluster.class)
@Tag("faults")
class AuditHistoryGapsIT {

  private static final String ROLES = "spiffe://spike.ist/spike/pilot/role/";
  private static final String MOVED = AuditGap.TENANT_MOVED;
  private static final String RESTORED = AuditGap.BACKUP_RESTORED;

  @ParameterizedTest
  @ValueSource(ints = {5, FeatureLevel.NEWEST})
  void moveAndRestoreLeaveGaps(int level, TestCluster source, @TempDir Path data) throws Exception {
    String tenant = "gaps-moved-" + level;
    new AuditCaller(source, TestCluster.SUPERUSER).put("tenants/" + tenant + "/db", "{}");
    try (TestCluster target = TestCluster.atFeatureLevel(data.resolve("target"), 1, level);
        TestCluster copy = TestCluster.uninitialized(data.resolve("copy"), 1, Map.of("SPIKE_UPGRADE_HOLD", "true"))) {
      AuditCaller admin = new AuditCaller(target, TestCluster.SUPERUSER);
      String start = admin.put("tenants/local/db", "{}");
      Instant beforeMove = Instant.now();
      move(source, admin, tenant);
      assertGap(target, tenant, start, beforeMove, MOVED);
      assertThat(new AuditCaller(target, AuditCaller.SCOPED + "local").query("{}").gaps()).isEmpty();
      assertThat(admin.query("{'path':'tenants/local/db'}").gaps()).isEmpty();

      byte[] backup = admin.client().octets(Routes.BACKUP_SAVE, new byte[0]).bytes();
      Instant discarded = Instant.now();
      restore(target, backup, copy);
      assertGap(copy, "local", start, discarded, RESTORED);
      AuditCaller restored = new AuditCaller(copy, TestCluster.SUPERUSER);
      assertThat(restored.query("{}").gaps()).extracting(AuditGap::reason).containsExactlyInAnyOrder(MOVED, RESTORED);
      assertThat(restored.query("{'tenant':'local','until':'2020-01-01T00:00:00Z'}").gaps()).isEmpty();
      assertThat(restored.uses("{'path':'tenants/discarded/db'}").gaps()).extracting(AuditGap::reason)
          .contains(RESTORED);
      restored.put("tenants/later/db", "{}");
      assertThat(restored.query("{'tenant':'later'}").gaps()).isEmpty();

      String withoutSecrets = "gaps-empty-" + level;
      new AuditCaller(source, TestCluster.SUPERUSER).ok(Routes.TENANTS, "{'name':'" + withoutSecrets + "'}");
      move(source, admin, withoutSecrets);
      assertThat(admin.query("{'tenant':'" + withoutSecrets + "'}").gaps()).extracting(AuditGap::reason)
          .containsExactly(MOVED);
    }
  }

  private static void assertGap(TestCluster cluster, String tenant, String start, Instant during, String reason)
      throws Exception {
    String path = "tenants/" + tenant + "/db";
    for (String id : List.of(TestCluster.SUPERUSER, AuditCaller.SCOPED + tenant)) {
      AuditCaller caller = new AuditCaller(cluster, id);
      Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> caller.post(Routes.AUDIT_QUERY, "{}").status() == 200);
      // Who can read a secret now does not depend on the past.
      AuditCompletenessIT.gapsOfAllQueries(caller, path, start).forEach((report, gaps) -> assertThat(gaps).as(report)
          .filteredOn(gap -> gap.reason().equals(reason)).hasSize(report.equals("who-can") ? 0 : 1));
      assertThat(
          caller.client().post(Routes.AUDIT_WHO_CAN, "{\"path\":\"" + path + "\"}", "X-Spike-As-Of: " + during).body())
          .contains(reason);
      assertThat(caller.query("{'until':'" + during + "'}").gaps()).extracting(AuditGap::reason).contains(reason);
      assertThat(caller.ok("/v1/audit/diff", "{'from':'" + start + "','to':'" + during + "'}").body()).contains(reason);
      assertThat(caller.query("{'since':'" + Instant.now() + "'}").gaps()).isEmpty();
      assertThat(caller.ok("/v1/audit/diff", "{'from':'" + caller.put(path, "{}") + "'}").body())
          .doesNotContain(reason);
    }
  }

  private static void move(TestCluster source, AuditCaller target, String tenant) throws Exception {
    String recipient = target.client().get(Routes.TENANT_IMPORT_KEY).body().strip();
    String next = "";
    do {
      TenantExportAnswer chunk = new AuditCaller(source, TestCluster.SUPERUSER).call(Routes.TENANT_EXPORT,
          new String(
              Codecs.of(TenantExportRequest.class).encode(new TenantExportRequest(tenant, recipient, next, false)),
              UTF_8),
          Codecs.of(TenantExportAnswer.class));
      target.ok(Routes.TENANT_IMPORT, new String(Codecs.of(TenantImportRequest.class).encode(
          new TenantImportRequest(Objects.requireNonNull(chunk.part()), "", false, List.of(), false)), UTF_8));
      next = chunk.next();
    } while (!next.isEmpty());
  }

  private static void restore(TestCluster original, byte[] backup, TestCluster copy) throws Exception {
    copy.leader();
    AuditCaller restorer = new AuditCaller(copy, ROLES + "restore");
    BackupFile.read(new ByteArrayInputStream(backup),
        (_, chunk) -> restorer.client().octets(Routes.BACKUP_RESTORE, chunk));
    List<byte[]> shards = List.copyOf(Objects.requireNonNull(new AuditCaller(original, ROLES + "recover")
        .call(Routes.OPERATOR_RECOVER, "{}", Codecs.of(RecoverAnswer.class)).shards()).values());
    for (int index = 1; index <= 2; index++) {
      restorer.ok(Routes.OPERATOR_RESTORE,
          new String(Codecs.of(RestoreRequest.class).encode(new RestoreRequest(index, shards.get(index - 1), "")),
              UTF_8));
    }
    copy.awaitServing();
  }
}
