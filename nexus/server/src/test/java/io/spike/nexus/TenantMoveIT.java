package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.AuditSpan;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.api.TenantImportRequest;
import io.spike.api.TenantKeyRequest;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.TenantCodecs;
import io.spike.keeper.Shamir;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Operation;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.EventStore;
import io.spike.store.TenantChunks;
import io.spike.store.TenantHeldKeyManager;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.move.ExportSource;
import io.spike.store.move.ImportKey;
import io.spike.store.move.MovedPolicy;
import io.spike.store.move.TenantChunk;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Exports tenants from one cluster and imports them into another. */
@ExtendWith(SharedCluster.class)
@Tag("faults")
class TenantMoveIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String METADATA = "/v1/store/secrets/metadata?action=get";
  private static final String SCOPED = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  @TempDir
  private static Path data;
  private static TestCluster targetCluster;

  @BeforeAll
  static void startTarget() throws Exception {
    targetCluster = TestCluster.ready(data, 1);
  }

  @AfterAll
  static void close() {
    targetCluster.close();
  }

  private static Response post(RawHttps client, String route, String body) throws Exception {
    Response response = client.post(route, body);
    assertThat(response.status()).as(route + response.body() + response.header("X-Spike-Message")).isEqualTo(200);
    return response;
  }

  private static void put(RawHttps client, String path, String value) throws Exception {
    post(client, SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}");
  }

  private static String get(RawHttps client, String path, int version) throws Exception {
    return client.post(SECRETS + "?action=get", "{\"path\":\"" + path + "\",\"version\":" + version + "}").body();
  }

  private static String request(String tenant, String recipient, String after) {
    return new String(
        Codecs.of(TenantExportRequest.class).encode(new TenantExportRequest(tenant, recipient, after, false)), UTF_8);
  }

  private static TenantExportAnswer exportChunk(RawHttps client, String tenant, String recipient, String after)
      throws Exception {
    return Codecs.of(TenantExportAnswer.class)
        .decode(post(client, "/v1/tenants/export", request(tenant, recipient, after)).body().getBytes(UTF_8));
  }

  private static List<byte[]> export(RawHttps client, String tenant, String recipient) throws Exception {
    List<byte[]> chunks = new ArrayList<>();
    String next = "";
    do {
      TenantExportAnswer response = exportChunk(client, tenant, recipient, next);
      chunks.add(Objects.requireNonNull(response.part()));
      next = response.next();
    } while (!next.isEmpty());
    return chunks;
  }

  private static String request(byte[] chunk, String logKey, boolean dryRun) {
    return new String(
        Codecs.of(TenantImportRequest.class).encode(new TenantImportRequest(chunk, logKey, dryRun, List.of(), false)),
        UTF_8);
  }

  private static List<TenantImportAnswer> importChunks(RawHttps client, List<byte[]> chunks, String logKey,
      boolean dryRun)
      throws Exception {
    List<TenantImportAnswer> responses = new ArrayList<>();
    for (byte[] chunk : chunks) {
      responses.add(Codecs.of(TenantImportAnswer.class)
          .decode(post(client, "/v1/tenants/import", request(chunk, logKey, dryRun)).body().getBytes(UTF_8)));
    }
    return responses;
  }

  private static long versions(List<TenantImportAnswer> responses) {
    return responses.stream().mapToLong(TenantImportAnswer::versions).sum();
  }

  private static String line(RawHttps client, String route) throws Exception {
    return client.get(route).body().strip();
  }

  @Test
  void movePreservesVersionsTimesPoliciesAndLimits(TestCluster source) throws Exception {
    RawHttps from = source.client(source.follower(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    post(from, "/v1/tenants", "{\"name\":\"moved\",\"class\":\"enterprise\",\"limits\":{\"secrets\":9},\"policies\":[{"
        + "\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/b$\",\"pathPattern\":\"^tenants/moved/\",\"permissions\":[\"put\"]}]}");
    for (int version = 1; version <= 4; version++) {
      put(from, "tenants/moved/db/creds", "value-" + version);
    }
    post(from, SECRETS + "?action=delete", "{\"path\":\"tenants/moved/db/creds\",\"versions\":[3]}");
    post(from, SECRETS + "?action=destroy", "{\"path\":\"tenants/moved/db/creds\",\"versions\":[2,4]}");
    for (int version = 1; version <= 3; version++) {
      put(from, "tenants/moved/large", Integer.toString(version).repeat(300_000));
    }

    post(from, "/v1/tenants/parts?action=update", "{\"name\":\"moved\",\"part\":\"db\",\"limits\":{\"secrets\":1}}");

    List<byte[]> chunks = export(from, "moved", line(to, "/v1/tenants/import-key"));
    assertThat(chunks).as("the versions span several chunks").hasSizeGreaterThan(1);
    String key = line(from, "/v1/audit/key");
    assertThat(versions(importChunks(to, chunks, key, true))).isEqualTo(7);
    assertThat(to.post("/v1/tenants?action=get", "{\"name\":\"moved\"}").status()).isEqualTo(404);

    List<TenantImportAnswer> imported = importChunks(to, chunks, key, false);
    assertThat(versions(imported)).isEqualTo(7);
    assertThat(imported).allSatisfy(chunk -> assertThat(chunk.notCarried()).isEmpty());
    assertThat(imported.stream().mapToLong(TenantImportAnswer::policies).sum()).isEqualTo(1);
    assertThat(post(to, "/v1/tenants?action=get", "{\"name\":\"moved\"}").body()).contains("\"class\":\"enterprise\"",
        "\"limits\":{\"secrets\":9}", "\"policies\":1");

    assertThat(
        post(to, "/v1/acl/explain", "{\"spiffeid\":\"spiffe://a/b\",\"path\":\"tenants/moved/x\",\"action\":\"put\"}")
            .body())
        .contains("\"allowed\":true");

    TestCluster.await("the scope's usage is counted",
        () -> targetCluster.node(0).store().scopes().uncountedScopes().isEmpty());
    assertThat(to.post(SECRETS, "{\"path\":\"tenants/moved/db/more\",\"values\":{}}").header("X-Spike-Message"))
        .isEqualTo("scope db has reached its limit on secrets: the limit is 1 and current usage is 1");

    assertThat(get(to, "tenants/moved/db/creds", 0)).contains("value-1");
    assertThat(get(to, "tenants/moved/db/creds", 3)).contains("api_not_found");
    assertThat(get(to, "tenants/moved/large", 2)).contains("222");
    assertThat(created(to, "tenants/moved/large")).isEqualTo(created(from, "tenants/moved/large"));
    assertThat(post(to, "/v1/audit/log", "{\"kind\":\"SecretImported\"}").body())
        .contains("\"reason\":\"entry 1.", "by " + TestCluster.SUPERUSER);

    List<TenantImportAnswer> again = importChunks(to, chunks, key, false);
    assertThat(versions(again)).isZero();
    assertThat(again.stream().mapToLong(TenantImportAnswer::versionsThere).sum()).isEqualTo(7);
    post(to, SECRETS + "?action=undelete", "{\"path\":\"tenants/moved/db/creds\",\"versions\":[3]}");
    assertThat(get(to, "tenants/moved/db/creds", 0)).contains("value-3");
    put(to, "tenants/moved/db/creds", "ours");
    assertThat(get(to, "tenants/moved/db/creds", 5)).as("numbering continues after destroyed versions")
        .contains("ours");

    put(from, "tenants/moved/db/creds", "theirs");
    List<TenantImportAnswer> late = importChunks(to, export(from, "moved", line(to, "/v1/tenants/import-key")), key,
        false);
    assertThat(late.stream().flatMap(chunk -> chunk.notCarried().stream()).toList()).hasSize(2)
        .anyMatch(loss -> loss.what().endsWith("creds, version 3")).contains(
            new Loss("secret tenants/moved/db/creds, version 5 and later",
                "version 5 already exists with different values"));
    assertThat(get(to, "tenants/moved/db/creds", 0)).contains("ours");
  }

  @Test
  void unknownMetadataFieldsSurviveUpdateAndMove(TestCluster source) throws Exception {
    RawHttps from = source.client(source.leader(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    String path = "tenants/newer/db";
    put(from, path, "v");
    // Protobuf field 99 with the value 7.
    byte[] unknown = {(byte) 0x98, 6, 7};
    MetadataFields newer = MetadataFields.decode(unknown);
    NexusNode node = source.node(source.leader());
    KvCaller caller = new KvCaller(source, node, node.raft()::submit, () -> {});
    caller.secrets().updateMetadata(caller.call(Operation.SECRET_METADATA_UPDATE, path), TenantPath.parse(path),
        VersionSelection.NEWEST, _ -> newer, new RequestDigest());
    VaultCalls.call(from, 204, "POST", "secret/metadata/db", "{\"max_versions\":3}", "X-Vault-Namespace: newer");

    importChunks(to, export(from, "newer", line(to, "/v1/tenants/import-key")), "", false);
    EventStore store = targetCluster.node(0).store();
    int tenant = store.tenants().number("newer").orElseThrow();
    TestCluster.await("the metadata is applied",
        () -> store.metadata().sequence(tenant, RecordKind.SECRET_METADATA.name("db")) != 0);
    byte[] moved = store.metadata().find(tenant, RecordKind.SECRET_METADATA.name("db")).orElseThrow().content();
    assertThat(moved).endsWith(unknown);
    assertThat(MetadataFields.decode(moved).maxVersions()).isEqualTo(3);
  }

  @Test
  void secretWithNowInvalidPathSurvivesMove(TestCluster source) throws Exception {
    RawHttps from = source.client(source.leader(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    String path = "{\"path\":\"tenants/spaced/a//b \"";
    post(from, "/v1/operator/import", path + ",\"version\":1,\"createdTime\":\"2026-01-01T00:00:00Z\","
        + "\"secretCreatedTime\":\"2026-01-01T00:00:00Z\",\"values\":{\"v\":\"kept\"}}");
    post(from, "/v1/secrets/metadata/write", path + ",\"maxVersions\":3}");

    assertThat(losses(importChunks(to, export(from, "spaced", line(to, "/v1/tenants/import-key")), "", false)))
        .isEmpty();
    assertThat(get(to, "tenants/spaced/a//b ", 1)).contains("kept");
    assertThat(post(to, "/v1/secrets/metadata/read", path + "}").body()).contains("\"maxVersions\":3");
  }

  @Test
  void importKeepsSecretsSpiffeIdBindingOrSkipsSecretOnConflict(TestCluster source) throws Exception {
    RawHttps from = source.client(source.leader(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    // Three versions of this size do not fit into one chunk.
    String value = "s3cret".repeat(50_000);
    for (String name : List.of("kept", "kept", "kept", "skipped", "skipped", "skipped", "plain")) {
      post(from, "/v1/secrets/typed/write", "{\"path\":\"tenants/bound/" + name + "\",\"data\":{\"v\":\"" + value
          + "\"},\"attributes\":{\"type\":\"workload\",\"spiffeId\":\"spiffe://a/b\"}}");
    }
    post(to, "/v1/secrets/metadata/write", "{\"path\":\"tenants/bound/skipped\",\"maxVersions\":3}");
    put(to, "tenants/bound/plain", "local");

    List<TenantImportAnswer> imported = importChunks(to, export(from, "bound", line(to, "/v1/tenants/import-key")), "",
        false);
    assertThat(versions(imported)).isEqualTo(3);
    assertThat(imported.toString()).contains("secret tenants/bound/skipped", "a different type or SPIFFE ID");
    assertThat(post(to, "/v1/secrets/typed/read", "{\"path\":\"tenants/bound/plain\"}").body()).contains("local",
        "raw");
    assertThat(post(to, "/v1/secrets/typed/read", "{\"path\":\"tenants/bound/kept\"}").body())
        .contains("s3cret", "spiffe://a/b");
  }

  @Test
  void moveCopiesAuditRetentionAndReportsTenantManagedKeyAsOmitted(TestCluster source) throws Exception {
    RawHttps from = source.client(source.leader(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    String recipient = line(to, "/v1/tenants/import-key");
    post(from, "/v1/tenants", "{\"name\":\"retained\"}");
    post(from, "/v1/audit/retention", "{\"tenant\":\"retained\",\"answers\":30,\"denials\":90}");
    List<byte[]> plain = export(from, "retained", recipient);
    for (int repeated = 0; repeated < 2; repeated++) {
      assertThat(losses(importChunks(to, plain, "", false))).isEmpty();
    }
    EventStore target = targetCluster.node(0).store();
    TestCluster.await("the retention is applied",
        () -> target.log().retention(target.tenants().number("retained").orElseThrow()).accessDays() == 30);
    assertThat(target.log().retention(target.tenants().number("retained").orElseThrow()).denialDays()).isEqualTo(90);

    // The other way round, so that the shared cluster gets no tenant with a held key.
    try (SecretBytes key = Shamir.newKey(new SecureRandom())) {
      post(targetCluster.client(0, SCOPED + "retained"), "/v1/tenants/key", new String(TenantCodecs.KEY_REQUEST
          .encode(new TenantKeyRequest("retained", 1, new TreeMap<>(Map.of(1, key.copy())))), UTF_8));
    }
    TestCluster.await("the tenant is open under its own key",
        () -> target.state().tenants().values().stream().anyMatch(Tenant::hasTenantHeldKey)
            && TenantHeldKeyManager.of(target).tenantsMissingKeys().isEmpty());
    post(to, "/v1/secrets/mounts", "{\"tenant\":\"retained\",\"path\":\"kv\",\"folder\":\"kv\"}");
    String back = line(from, "/v1/tenants/import-key");
    TenantExportAnswer last = exportChunk(to, "retained", back, "");
    while (!last.next().isEmpty()) {
      last = exportChunk(to, "retained", back, last.next());
    }
    assertThat(last.notCarried()).extracting(Loss::what).containsExactly("tenant-held key", "mount alias kv/",
        "tokens", "rotation debt",
        "system policies");
    assertThat(losses(importChunks(from, export(to, "retained", back), "", true))).containsExactly("mount alias kv/",
        "tenant-held key");
  }

  @Test
  void importIntoExistingTenantMergesAndReportsConflicts(TestCluster source) throws Exception {
    RawHttps from = source.client(source.leader(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    post(from, "/v1/tenants", "{\"name\":\"merged\",\"class\":\"gold\",\"labels\":{\"a\":\"1\",\"b\":\"2\"},"
        + "\"limits\":{\"secrets\":9,\"policies\":3}}");
    post(from, "/v1/audit/retention", "{\"tenant\":\"merged\",\"answers\":30}");
    post(to, "/v1/tenants", "{\"name\":\"merged\",\"labels\":{\"a\":\"0\"},\"limits\":{\"secrets\":5}}");
    post(to, "/v1/audit/retention", "{\"tenant\":\"merged\",\"answers\":365}");
    List<byte[]> chunks = export(from, "merged", line(to, "/v1/tenants/import-key"));
    for (boolean dryRun : List.of(true, false)) {
      assertThat(losses(importChunks(to, chunks, "", dryRun))).containsExactly("label a",
          "audit retention in days (access records/denials)", "setting max secrets");
    }
    assertThat(post(to, "/v1/tenants?action=get", "{\"name\":\"merged\"}").body()).contains("\"class\":\"gold\"",
        "\"a\":\"0\"", "\"b\":\"2\"", "\"secrets\":5", "\"policies\":3");
  }

  @Test
  void importedAuditRetentionDoesNotExpireExistingRecords(TestCluster source, @TempDir Path own)
      throws Exception {
    RawHttps from = source.client(source.leader(), TestCluster.SUPERUSER);
    post(from, "/v1/tenants", "{\"name\":\"old\"}");
    post(from, "/v1/audit/retention", "{\"tenant\":\"old\",\"answers\":1}");
    try (TestCluster destination = TestCluster.ready(own, 1)) {
      RawHttps to = destination.client(0, TestCluster.SUPERUSER);
      post(to, "/v1/tenants", "{\"name\":\"old\"}");
      destination.advanceClock(Duration.ofDays(2));
      post(to, "/v1/tenants", "{\"name\":\"advances-log-time\"}");
      assertThat(losses(importChunks(to, export(from, "old", line(to, "/v1/tenants/import-key")), "", false)))
          .containsExactly("audit retention");
      EventStore store = destination.node(0).store();
      assertThat(store.log().retention(store.tenants().number("old").orElseThrow()).accessDays()).isZero();
    }
  }

  private static List<String> losses(List<TenantImportAnswer> responses) {
    return responses.stream().flatMap(chunk -> chunk.notCarried().stream()).map(Loss::what).toList();
  }

  @Test
  void importSkipsQuotasOfInvalidFolderPaths(TestCluster source) throws Exception {
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    TenantChunks from = source.node(0).store().tenantChunks();
    TenantSettings limits = TenantSettings.of(TenantSetting.MAX_SECRETS, 1);
    try (TenantChunk chunk = new TenantChunk(
        from.buildExportSource("misparted", source.node(0).store().state().sequence(),
            new byte[ExportSource.FILE_ID_BYTES]),
        0, true,
        TenantDescription.NONE, new byte[0], List.of(), List.of(), TenantSettings.NONE,
        new TreeMap<>(Map.of("", limits, "a/", limits, "team-a", limits, "x".repeat(500), limits)), new byte[0])) {
      List<byte[]> file = List.of(from.encrypt(chunk, ImportKey.parse(line(to, "/v1/tenants/import-key"))));
      String why = "it is not a valid secret path prefix";
      for (boolean dryRun : List.of(true, false)) {
        assertThat(importChunks(to, file, "", dryRun).getFirst().notCarried()).containsExactly(
            new Loss("limits of scope ", why), new Loss("limits of scope a/", why),
            new Loss("limits of scope " + "x".repeat(500), why));
      }
    }
    assertThat(post(to, "/v1/tenants/parts?action=list", "{\"name\":\"misparted\"}").body())
        .contains("\"part\":\"team-a\"").doesNotContain("\"part\":\"\"", "a/");
  }

  private static List<SecretUse> uses(TestCluster source, RawHttps client, String body) throws Exception {
    return new AuditCaller(source, client).uses(body).uses();
  }

  /** Whoever has the export file may know every secret in it. */
  @Test
  void exportIsAuditedAsReadOfAllExistingSecrets(TestCluster source) throws Exception {
    String pilot = SCOPED + "leaked";
    RawHttps admin = source.client(source.follower(), TestCluster.SUPERUSER);
    put(admin, "tenants/leaked/a", "leaked-1");
    put(admin, "tenants/leaked/a", "leaked-2");
    export(source.client(0, pilot), "leaked",
        line(targetCluster.client(0, TestCluster.SUPERUSER), "/v1/tenants/import-key"));
    for (int i = 0; i < 3; i++) {
      int each = i;
      TestCluster.await("all access records are in the log", () -> source.node(each).journalBacklog().bytes() == 0);
    }
    put(admin, "tenants/leaked/later", "leaked-1");

    assertThat(uses(source, admin, "{\"path\":\"tenants/leaked/a\"}")).filteredOn(SecretUse::exported)
        .allMatch(use -> use.actor().equals(pilot) && use.read()).extracting(SecretUse::version, SecretUse::state)
        .containsExactlyInAnyOrder(tuple(1L, State.LIVE), tuple(2L, State.CURRENT));
    assertThat(uses(source, admin, "{\"path\":\"tenants/leaked/later\"}")).noneMatch(SecretUse::exported);
    assertThat(uses(source, admin, "{\"path\":\"tenants/leaked/a\",\"until\":\"2020-01-01T00:00:00Z\"}")).isEmpty();
    String radius = "{\"actor\":\"" + pilot + "\"}";
    assertThat(uses(source, admin, radius)).extracting(SecretUse::path, SecretUse::exported, SecretUse::state)
        .containsExactly(tuple("tenants/leaked/", true, State.CURRENT),
            tuple("tenants/leaked/later", true, State.CURRENT));
    put(admin, "tenants/leaked/later", "leaked-4");
    put(admin, "tenants/leaked/a", "leaked-3");
    assertThat(uses(source, admin, radius)).extracting(SecretUse::state).containsExactly(State.LIVE);
  }

  @Test
  void secretsExportedByOperatorNeedRotationAfterOperatorLockout(TestCluster source) throws Exception {
    RawHttps admin = source.client(source.follower(), TestCluster.SUPERUSER);
    put(source.client(0, SCOPED + "owed"), "tenants/owed/a", "owed-1");
    export(admin, "owed", line(targetCluster.client(0, TestCluster.SUPERUSER), "/v1/tenants/import-key"));
    for (int i = 0; i < 3; i++) {
      int each = i;
      TestCluster.await("all access records are in the log", () -> source.node(each).journalBacklog().bytes() == 0);
    }
    assertThat(uses(source, admin, "{}")).extracting(SecretUse::path).doesNotContain("tenants/owed/a");
    post(admin, "/v1/tenants?action=close", "{\"name\":\"owed\"}");
    assertThat(uses(source, admin, "{}")).filteredOn(SecretUse::exported).extracting(SecretUse::path)
        .contains("tenants/owed/a");
    put(source.client(0, SCOPED + "owed"), "tenants/owed/a", "owed-2");
    assertThat(uses(source, admin, "{}")).extracting(SecretUse::path).doesNotContain("tenants/owed/a");
  }

  @Test
  void exportCarriesHistoryWithoutValues(TestCluster source) throws Exception {
    RawHttps from = source.client(source.follower(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    String policy = "{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/b$\",\"pathPattern\":\"^tenants/past/%s\","
        + "\"permissions\":[\"read\"]}";
    post(from, "/v1/tenants", "{\"name\":\"past\",\"policies\":[" + policy.formatted("old$") + "]}");
    put(from, "tenants/past/a", "canary");
    put(from, "tenants/beside/a", "canary");
    post(from, SECRETS + "?action=destroy", "{\"path\":\"tenants/past/a\",\"versions\":[1]}");
    post(from, "/v1/tenants?action=update", "{\"name\":\"past\",\"limits\":{\"secrets\":9}}");

    List<TenantImportAnswer> imported = importChunks(to, export(from, "past", line(to, "/v1/tenants/import-key")), "",
        true);
    List<String> kinds = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    long next = 1;
    for (TenantImportAnswer chunk : imported) {
      byte[] json = chunk.history();
      if (json != null) {
        AuditHistory page = Codecs.of(AuditHistory.class).decode(json);
        assertThat(page.first()).isEqualTo(next);
        next = page.last() + 1;
        for (AuditSpan.Entry entry : page.entries()) {
          kinds.add(EntryCodec.decode(entry.entry()).header().kind().label());
          entry.parts().forEach(opened -> texts.add(new String(opened.content(), UTF_8)));
        }
      }
    }
    assertThat(next).as("the history reaches the export's position")
        .isEqualTo(imported.getLast().position().sequence() + 1);
    assertThat(kinds).contains("PolicyWritten", "SecretWritten", "SecretDestroyed", "TenantChanged")
        .filteredOn("SecretWritten"::equals).hasSize(1);
    assertThat(texts).anyMatch(text -> text.contains("^tenants/past/old")).noneMatch(text -> text.contains("canary"));
  }

  @Test
  void historyPageResumesAfterCursor(TestCluster source) throws Exception {
    RawHttps from = source.client(source.follower(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    put(from, "tenants/paged/a", "1");
    String recipient = line(to, "/v1/tenants/import-key");
    String next = exportChunk(from, "paged", recipient, "").next();
    long newest = Long.parseLong(next.split("\\.")[2]);
    assertThat(next).endsWith(".HISTORY.0.");
    for (long reached : List.of(0L, 5L, newest - 1)) {
      TenantExportAnswer page = exportChunk(from, "paged", recipient,
          next.replace(".HISTORY.0.", ".HISTORY." + reached + "."));
      TenantImportAnswer imported = importChunks(to, List.of(Objects.requireNonNull(page.part())), "", true).getFirst();
      AuditHistory history = Codecs.of(AuditHistory.class).decode(Objects.requireNonNull(imported.history()));
      assertThat(history.first()).isEqualTo(reached + 1);
      assertThat(history.last()).isEqualTo(newest);
      assertThat(page.next()).isEmpty();
    }
    String beyond = next.replace(".HISTORY.0.", ".HISTORY." + newest + ".");
    assertThat(from.post("/v1/tenants/export", request("paged", recipient, beyond)).status()).isEqualTo(400);
  }

  private static String created(RawHttps client, String path) throws Exception {
    return post(client, METADATA, "{\"path\":\"" + path + "\"}").body().replaceAll(",\"metadata\".*", "");
  }

  @Test
  void importVerifiesRecipientSignatureAndCaller(TestCluster source) throws Exception {
    RawHttps from = source.client(source.follower(), TestCluster.SUPERUSER);
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    put(from, "tenants/sealed-up/a", "hidden from the way");
    String recipient = line(to, "/v1/tenants/import-key");
    byte[] chunk = export(source.client(0, SCOPED + "sealed-up"), "sealed-up", recipient).getFirst();
    assertThat(new String(chunk, UTF_8)).doesNotContain("sealed-up", "hidden");
    Response foreign = from.post("/v1/tenants/import", request(chunk, "", false));
    assertThat(foreign.status()).isEqualTo(400);
    assertThat(foreign.header("X-Spike-Message"))
        .startsWith("the export chunk is corrupt or was encrypted for another cluster");
    Response startTarget = to.post("/v1/tenants/import", request(chunk, line(to, "/v1/audit/key"), false));
    assertThat(startTarget.status()).isEqualTo(409);
    assertThat(startTarget.header("X-Spike-Message"))
        .isEqualTo("the export chunk is signed by a different log key than expected: " + line(from, "/v1/audit/key"));
    chunk[chunk.length / 2] ^= 1;
    assertThat(to.post("/v1/tenants/import", request(chunk, "", false)).status()).isEqualTo(400);

    String exportRequest = "{\"name\":\"sealed-up\",\"taker\":\"" + recipient + "\"}";
    for (String id : List.of(TestCluster.OUTSIDER, SCOPED + "other", SCOPED + "sealed-up/part",
        SCOPED + "sealed-up/role/auditor")) {
      assertThat(source.client(0, id).post("/v1/tenants/export", exportRequest).status()).as(id).isEqualTo(401);
    }
    post(from, "/v1/tenants?action=close", "{\"name\":\"sealed-up\"}");
    assertThat(from.post("/v1/tenants/export", exportRequest).status()).isEqualTo(401);
    assertThat(from.post("/v1/tenants/export", exportRequest.replace("spike-import+", "spike-import+0")).status())
        .isEqualTo(401);
    assertThat(
        targetCluster.client(0, SCOPED + "sealed-up").post("/v1/tenants/import", request(chunk, "", false)).status())
        .isEqualTo(401);
  }

  @Test
  void importCannotGiveOperatorAccessToTenantClosedToOperators(TestCluster source) throws Exception {
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    post(to, "/v1/tenants", "{\"name\":\"back-door\",\"closedToOperator\":true}");
    post(to, "/v1/tenants/grants", "{\"name\":\"back-door\",\"reason\":\"import\",\"seconds\":600}");
    PolicyDraft everything = new PolicyDraft("planted", "^" + TestCluster.OUTSIDER + "$", "^.*$", List.of("read"),
        List.of(), false);
    byte[] withPolicy = crafted(source, "back-door",
        List.of(new MovedPolicy("planted", everything.toPolicyText("back-door"))),
        TenantSettings.NONE);
    byte[] withGrant = crafted(source, "side-door", List.of(), new TenantSettings(
        Map.of(TenantSetting.CLOSED_TO_OPERATOR, 1L, TenantSetting.GRANTED_UNTIL, Long.MAX_VALUE)));

    assertThat(importChunks(to, List.of(withPolicy, withGrant), "", false).toString()).contains("cannot add policies",
        "an import cannot set it");
    assertThat(get(targetCluster.client(0, TestCluster.OUTSIDER), "tenants/back-door/db", 0))
        .contains("access_unauthorized");
    assertThat(get(to, "tenants/side-door/db", 0)).contains("access_unauthorized");
  }

  @Test
  void importKeepsExclusions(TestCluster source) throws Exception {
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    PolicyDraft policy = new PolicyDraft("p", "^spiffe://spike[.]ist/a$", "^.*$", List.of("get"), List.of("^prod/"),
        false);
    importChunks(to,
        List.of(crafted(source, "excepting", List.of(new MovedPolicy("p", policy.toPolicyText("excepting"))),
            TenantSettings.NONE)),
        "", false);
    assertThat(to.post("/v1/acl/policy?action=list-tenant", "{\"tenant\":\"excepting\"}").body()).contains("^prod/");
  }

  @Test
  void importSpellsOutLoosePatterns(TestCluster source) throws Exception {
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    PolicyDraft policy = new PolicyDraft("p", "^spiffe://spike[.]ist/a$", "shop/*", List.of("get"), List.of(), false);
    List<byte[]> chunks = List.of(
        crafted(source, "loose", List.of(new MovedPolicy("p", policy.toPolicyText("loose"))), TenantSettings.NONE));
    assertThat(importChunks(to, chunks, "", false)).flatMap(TenantImportAnswer::warnings)
        .anyMatch(warning -> warning.startsWith("policy p") && warning.contains("^.*shop[^/]*(/.*)?$"));
    assertThat(to.post("/v1/acl/policy?action=list-tenant", "{\"tenant\":\"loose\"}").body())
        .contains("^.*shop[^/]*(/.*)?$");
    assertThat(importChunks(to, chunks, "", false).toString()).doesNotContain("policy p");
  }

  @Test
  void importWarnsOfPatternWithoutExplicitSpelling(TestCluster source) throws Exception {
    // Without its glob, it would no longer be a pattern for full paths.
    PolicyDraft policy = new PolicyDraft("p", "^spiffe://spike[.]ist/a$", "tenants/unspelled/*", List.of("get"),
        List.of(), false);
    List<byte[]> chunks = List.of(crafted(source, "unspelled",
        List.of(new MovedPolicy("p", policy.toPolicyText("unspelled"))), TenantSettings.NONE));
    assertThat(importChunks(targetCluster.client(0, TestCluster.SUPERUSER), chunks, "", false))
        .flatMap(TenantImportAnswer::warnings)
        .anyMatch(warning -> warning.startsWith("policy p") && warning.contains("spike policy lint"));
  }

  /** A chunk that the operator of another cluster could forge. */
  private static byte[] crafted(TestCluster source, String tenant, List<MovedPolicy> policies,
      TenantSettings settings) {
    TenantChunks chunks = source.leaderStore().tenantChunks();
    try (TenantChunk chunk = new TenantChunk(chunks.buildExportSource(tenant, 1, new byte[ExportSource.FILE_ID_BYTES]),
        1, true,
        TenantDescription.NONE, new byte[0], List.of(), policies, settings, new TreeMap<>(), new byte[0])) {
      return chunks.encrypt(chunk, targetCluster.leaderStore().tenantChunks().importKey());
    }
  }

  @Test
  void importWarnsAboutUntrustedDomain(TestCluster source) throws Exception {
    AuditCaller pilot = new AuditCaller(source, SCOPED + "domains");
    new AuditCaller(source, TestCluster.SUPERUSER).ok("/v1/secrets/typed/write", "{'path':'tenants/domains/db',"
        + "'data':{'v':'1'},'attributes':{'type':'workload','spiffeId':'spiffe://old.example/app'}}");
    pilot.allowRead("old", "spiffe://old\\\\.example/app", "tenants/domains/db");
    pilot.allowRead("re2", "spiffe://spike[.]ist/app$|^spiffe://(spike[.]ist|other[.]example)/app",
        "tenants/domains/db");
    pilot.allowRead("same", "spiffe://spike\\\\.ist/app", "tenants/domains/db");
    pilot.allowRead("any", "spiffe://.*/app", "tenants/domains/db");
    RawHttps to = targetCluster.client(0, TestCluster.SUPERUSER);
    List<byte[]> chunks = export(pilot.client(), "domains", line(to, "/v1/tenants/import-key"));

    for (boolean dryRun : List.of(true, false)) {
      assertThat(importChunks(to, chunks, "", dryRun)).flatMap(TenantImportAnswer::warnings).satisfiesExactly(
          secret -> assertThat(secret).startsWith("secret tenants/domains/db names the trust domain old.example,"),
          policy -> assertThat(policy).startsWith("policy old names the trust domain old.example,"),
          policy -> assertThat(policy).startsWith("policy re2 names the trust domain other.example,"),
          suspension -> assertThat(suspension).contains("was not suspended"));
    }
  }
}
