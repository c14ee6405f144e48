package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.store.CipherKeyAccess;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.move.ExportSource;
import io.spike.store.move.MovedSecret;
import io.spike.store.move.TenantChunk;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantSettings;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a second import does after either cluster has changed. */
@ExtendWith({SharedCluster.class, MovingTenant.SharedDestination.class})
@Tag("faults")
class RepeatedImportIT {

  private static final AtomicInteger TENANTS = new AtomicInteger();

  private final MovingTenant from;
  private final MovingTenant to;

  RepeatedImportIT(TestCluster source, MovingTenant.Destination destination) {
    from = new MovingTenant(source, "repeated-" + TENANTS.incrementAndGet());
    to = new MovingTenant(destination.cluster(), from.name());
  }

  private List<byte[]> export() throws Exception {
    return from.exportFor(to);
  }

  private void move() throws Exception {
    assertThat(to.importFile(export())).isEmpty();
  }

  private String secret(String rest) {
    return "secret " + from.path(rest);
  }

  @Test
  void revokedPolicyIsRemovedBeforeNewValuesArrive() throws Exception {
    from.put("db", "old");
    from.allow("app");
    move();
    from.deletePolicy("app");
    from.put("db", "new");
    List<byte[]> file = export();
    assertThat(to.dryRun(file)).containsExactly("policy app");

    to.send(file, false, to.approve(file, false), true);
    assertThat(to.get(to.workload("app"), "db", 0).status()).isEqualTo(401);
    assertThat(to.get("db", 0).body()).contains("old");
    assertThat(to.importFile(file)).isEmpty();
    assertThat(to.get("db", 0).body()).contains("new");
  }

  @Test
  void versionStatesFollowOnlyWithApproval() throws Exception {
    for (int version = 1; version <= 3; version++) {
      from.put("db", "value-" + version);
    }
    from.changeVersion("delete", "db", 2);
    String ciphertext = from.transit().encrypt("k", "a");
    move();
    from.changeVersion("destroy", "db", 1);
    from.changeVersion("undelete", "db", 2);
    from.changeVersion("delete", "db", 3);
    from.deleteKey("k");
    List<byte[]> file = export();

    assertThat(to.importFile(file)).hasSize(4);
    assertThat(to.get("db", 0).body()).contains("value-3");
    assertThat(to.prune(file, false)).containsExactly(secret("db, version 1"), "transit key k");
    assertThat(to.get("db", 0).body()).contains("value-2");
    to.transit().tryDecrypt(200, "k", ciphertext);
    assertThat(to.prune(file, true)).isEmpty();
    assertThat(to.get("db", 1).status()).isEqualTo(404);
    to.transit().tryDecrypt(400, "k", ciphertext);
  }

  private void writeTwentyMoreVersions() throws Exception {
    from.vault("POST", "secret/metadata/db", "{'max_versions':30}");
    for (int version = 2; version <= 21; version++) {
      from.put("db", "value-" + version);
    }
  }

  @Test
  void raisedVersionLimitKeepsAllVersions() throws Exception {
    from.put("db", "value-1");
    move();
    writeTwentyMoreVersions();
    move();
    for (int version = 1; version <= 21; version++) {
      assertThat(to.get("db", version).body()).contains("value-" + version);
    }
  }

  @Test
  void earlierVersionsFromVaultFollowUnlessTrimmedHere() throws Exception {
    from.put("db", "v");
    importFromVault(3);
    move();
    for (int first = 2; first >= 1; first--) {
      importFromVault(first);
      assertThat(to.prune(export(), false)).isEmpty();
    }
    to.vault("POST", "transit/encrypt/k", "{'plaintext':'aGk=','key_version':1}");

    to.vault("POST", "transit/keys/k/config", "{'min_decryption_version':3,'min_encryption_version':3}");
    to.vault("POST", "transit/keys/k/trim", "{'min_available_version':3}");
    assertThat(to.prune(export(), true)).containsExactly("transit key k");
    to.transit().call(400, "POST keys/k/config", "{\"min_decryption_version\":1}");
  }

  private void importFromVault(int firstVersion) throws Exception {
    String versions = IntStream.rangeClosed(firstVersion, 3)
        .mapToObj(number -> "{'createdSeconds':1,'material':'" + number + "A".repeat(42) + "='}")
        .collect(Collectors.joining(","));
    from.admin().ok(CipherEndpoints.IMPORT_TRANSIT_KEY.target(),
        "{'tenant':'%s','name':'k','minDecryptionVersion':%d,'versions':[%s]}".formatted(from.name(), firstVersion,
            versions));
  }

  @Test
  void itemsDeletedAtDestinationStayDeleted() throws Exception {
    from.put("db", "old");
    from.allow("app");
    from.transit().encrypt("k", "a");
    from.update("'labels':{'a':'1','b':'2'},'limits':{'secrets':9}");
    from.limitFolder("team", 5);
    move();
    to.changeVersion("delete", "db", 1);
    to.deletePolicy("app");
    to.deleteKey("k");
    to.update("'labels':{'a':'1'},'limits':{'secrets':0}");
    to.limitFolder("team", 0);
    from.put("db", "new");

    assertThat(to.prune(export(), true)).containsExactlyInAnyOrder(secret("db, version 1"),
        secret("db, version 2 and later"),
        "policy app", "transit key k", "label b", "setting max secrets", "setting max secrets of scope team");
    assertThat(to.get("db", 0).status()).isEqualTo(404);
    assertThat(to.get(to.workload("app"), "db", 0).status()).isEqualTo(401);
    to.transit().call(404, "GET keys/k", "");
  }

  @Test
  void pruneSparesWhatChangedAfterPreview() throws Exception {
    from.allow("app");
    from.transit().encrypt("k", "a");
    move();
    from.deletePolicy("app");
    from.deleteKey("k");
    List<byte[]> file = export();
    List<String> approved = to.approve(file, true);
    assertThat(approved).hasSize(2);
    to.pilot().allowRead("app", to.id("app"), to.path("own"));
    to.transit().rotate("k");
    to.put("own", "v");

    assertThat(MovingTenant.differences(to.send(file, false, approved, false))).containsExactly(secret("own"),
        "transit key k", "policy app");
    assertThat(to.get(to.workload("app"), "own", 0).status()).isEqualTo(200);
    to.transit().call(200, "GET keys/k", "");
  }

  @Test
  void pruneSparesWhatAnotherSourceImported() throws Exception {
    from.put("db", "v");
    to.allow("app");
    from.importFile(to.exportFor(from));
    // The file is signed by the first cluster itself, and the policy came from the second.
    List<byte[]> own = from.exportFor(from);
    to.allow("later");
    from.importFile(to.exportFor(from));
    assertThat(from.prune(own, true)).containsExactly("policy later");
    assertThat(from.get(from.workload("later"), "db", 0).status()).isEqualTo(200);
  }

  @Test
  void olderExportChangesNothing() throws Exception {
    from.put("db", "v");
    from.allow("app");
    move();
    from.deletePolicy("app");
    from.allow("revoked");
    List<byte[]> older = export();
    from.allow("app");
    from.deletePolicy("revoked");
    move();

    assertThat(to.prune(older, true)).containsExactly("export file");
    assertThat(to.get(to.workload("app"), "db", 0).status()).isEqualTo(200);
    assertThat(to.get(to.workload("revoked"), "db", 0).status()).isEqualTo(401);
  }

  @Test
  void bindingWithoutVersionIsMoved() throws Exception {
    from.allow("other");
    from.bind("db", "app");
    move();
    to.put("db", "v");
    assertThat(to.get(to.workload("other"), "db", 0).status()).isEqualTo(401);
  }

  @Test
  void bindingOutlastsValuesThatSourceDestroyed() throws Exception {
    from.allow("other");
    from.bind("db", "app");
    from.put("db", "bound");
    move();
    from.vault("DELETE", "secret/metadata/db", "");
    from.put("db", "open");
    List<byte[]> file = export();
    assertThat(to.prune(file, false)).isNotEmpty();
    assertThat(to.get(to.workload("other"), "db", 1).status()).isEqualTo(401);
    assertThat(to.prune(file, true)).isEmpty();
    assertThat(to.get(to.workload("other"), "db", 0).body()).contains("open");
  }

  @Test
  void dryRunReportsMetadataConflict() throws Exception {
    from.put("db", "v");
    from.vault("POST", "secret/metadata/db", "{'max_versions':3}");
    move();
    from.vault("POST", "secret/metadata/db", "{'cas_required':true}");
    assertThat(to.dryRun(export())).containsExactly("metadata of " + from.path("db"));
    to.vault("POST", "secret/metadata/db", "{'cas_required':true}");
    move();
  }

  @Test
  void rotatedAndTrimmedKeyFollowsSource() throws Exception {
    String trimmed = from.transit().encrypt("k", "a");
    move();
    from.transit().rotate("k");
    from.trimKey("k", 2);
    String current = from.transit().encrypt("k", "b");
    List<byte[]> file = export();
    assertThat(to.send(file, false, List.of(), false).toString()).contains("trimmed").doesNotContain("different key");
    assertThat(to.prune(file, true)).isEmpty();
    assertThat(to.transit().decrypt("k", current)).isEqualTo("b");
    to.transit().tryDecrypt(400, "k", trimmed);
  }

  @Test
  void cipherBlobsOfEveryKeyDecryptAfterMove() throws Exception {
    for (MovingTenant side : List.of(from, to)) {
      side.admin().ok("/v1/acl/policy", "{'name':'" + side.name() + "','spiffeidPattern':'^spiffe://[^/]+/tenant/"
          + side.name() + "/app$','pathPattern':'^spike/system/cipher/exec$','permissions':['execute']}");
    }
    byte[] first = cipher(from, "encrypt", "first".getBytes(UTF_8)).bytes();
    move();
    assertThat(cipher(to, "decrypt", first).body()).isEqualTo("first");

    from.admin().ok("/v1/operator/rotate", "{'key':'cipher','tenant':'" + from.name() + "'}");
    byte[] second = cipher(from, "encrypt", "second".getBytes(UTF_8)).bytes();
    List<byte[]> file = export();
    assertThat(to.dryRun(file)).isEmpty();
    assertThat(cipher(to, "decrypt", second).status()).isNotEqualTo(200);
    assertThat(to.importFile(file)).isEmpty();
    assertThat(cipher(to, "decrypt", first).body()).isEqualTo("first");
    assertThat(cipher(to, "decrypt", second).body()).isEqualTo("second");

    byte[] own = cipher(to, "encrypt", "own".getBytes(UTF_8)).bytes();
    assertThat(cipher(from, "decrypt", own).status()).as("the source cannot read new blobs").isNotEqualTo(200);
  }

  @Test
  void onlySuperuserExportsImportedCipherKeys() throws Exception {
    byte[] rootKey = Crypto.random(Crypto.KEY_BYTES);
    from.admin().ok(Routes.CIPHER_KEY_IMPORT,
        "{'tenant':'" + from.name() + "','key':'" + Base64.getEncoder().encodeToString(rootKey) + "'}");
    EventStore store = to.cluster().leaderStore();

    List<TenantExportAnswer> byPilot = from.export(from.pilot(), to);
    List<String> differences = to.importFile(MovingTenant.toFile(byPilot));
    CipherKeys keys = CipherKeyAccess.of(store).keys(store.tenants().number(to.name()).orElseThrow());
    assertThat(keys.has(rootKey)).isFalse();
    assertThat(differences).containsExactly("imported cipher keys");
    assertThat(byPilot.getLast().notCarried()).extracting(Loss::what).contains("imported cipher keys");

    assertThat(to.importFile(MovingTenant.toFile(from.export(from.admin(), to)))).isEmpty();
    assertThat(keys.has(rootKey)).isTrue();
  }

  @Test
  void heldClusterExportsNoCipherKeys(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, 7)) {
      MovingTenant held = new MovingTenant(cluster, from.name());
      held.admin().put(held.path("db"), "{'v':'1'}");

      List<TenantExportAnswer> export = held.export(held.admin(), to);

      assertThat(export.getLast().notCarried()).extracting(Loss::what).contains("cipher keys");
      assertThat(to.importFile(MovingTenant.toFile(export))).containsExactly("cipher keys");
    }
  }

  private static RawHttps.Response cipher(MovingTenant side, String action, byte[] body) throws Exception {
    return side.cluster().client(0, "spiffe://spike.ist/tenant/" + side.name() + "/app")
        .octets("/v1/cipher/" + action, body);
  }

  @Test
  void itemsMovedByHandAreCompared() throws Exception {
    from.put("db", "v");
    move();
    for (MovingTenant side : List.of(from, to)) {
      side.vault("POST", "sys/auth/approle", "{'type':'approle'}");
      side.vault("POST", "auth/approle/role/web", "{'role_id':'web'}");
    }
    move();
    from.vault("POST", "auth/approle/role/web/secret-id", "{}");
    assertThat(to.importFile(export())).containsExactly("secret IDs of approle:web");
    to.vault("POST", "auth/approle/role/web/secret-id", "{}");
    move();

    from.admin().ok(Routes.ISSUERS + "?action=block",
        "{'tenant':'" + from.name() + "','issuer':'approle','subject':'web'}");
    from.vault("POST", "auth/approle/role/web", "{'secret_id_num_uses':1}");
    from.pilot().ok(Routes.MOUNTS, "{'path':'kv','folder':'kv'}");
    assertThat(to.prune(export(), true)).contains("issuer approle", "block of approle:web", "mount alias kv/");
  }

  @Test
  void removalsAroundChunkLimitsAreFound() throws Exception {
    // A chunk has 100 items, so the second file's first chunk ends at p201.
    for (int i = 100; i < 205; i++) {
      from.allow("p" + i);
    }
    move();
    for (String policy : List.of("p100", "p200", "p202", "p204")) {
      from.deletePolicy(policy);
    }
    assertThat(to.importFile(export())).containsExactly("policy p100", "policy p200", "policy p202", "policy p204");
  }

  @Test
  void secretAcrossChunksConverges() throws Exception {
    from.vault("POST", "secret/metadata/db", "{'max_versions':5}");
    for (int round = 0; round < 2; round++) {
      for (int version = 1; version <= 3; version++) {
        from.put("db", "x".repeat(200_000));
      }
      assertThat(to.dryRun(export())).isEmpty();
      move();
    }
    from.changeVersion("destroy", "db", 4);
    to.put("a", "v");
    to.put("z", "v");
    assertThat(to.prune(export(), true)).containsExactly(secret("a"), secret("z"));
    assertThat(to.get("db", 4).status()).isEqualTo(404);
    assertThat(to.get("db", 2).status()).isEqualTo(200);
  }

  @Test
  void removedValueStaysADifferenceAfterNewVersionsDropIt() throws Exception {
    from.put("db", "leaked");
    move();
    EventStore store = to.cluster().leaderStore();
    Secret.Version leaked = store.secrets().find(store.tenants().number(to.name()).orElseThrow(), "db").orElseThrow()
        .versions().getFirst();
    from.vault("DELETE", "secret/metadata/db", "");
    for (int i = 0; i < 11; i++) {
      from.put("db", "new");
    }
    List<byte[]> file = export();

    to.importFile(file);
    assertThat(to.importFile(file)).contains(secret("db, dropped versions up to 1"));
    assertThat(to.prune(file, true)).isEmpty();
    assertThat(SecretValueAccess.of(store).value(leaked)).isEmpty();
  }

  @Test
  void secretIdsOnlyAtDestinationGetWarning() throws Exception {
    from.put("db", "v");
    move();
    for (MovingTenant side : List.of(from, to)) {
      side.vault("POST", "sys/auth/approle", "{'type':'approle'}");
      side.vault("POST", "auth/approle/role/web", "{'role_id':'web'}");
    }
    to.vault("POST", "auth/approle/role/web/secret-id", "{}");
    assertThat(to.send(export(), true, List.of(), false)).flatExtracting(TenantImportAnswer::warnings)
        .anyMatch(warning -> warning.contains("only this cluster has secret IDs of approle:web"));
  }

  @Test
  void rotationTestAtDestinationCausesNoDifference() throws Exception {
    String at = "{'path':'" + from.path("db") + "',";
    from.put("db", "v");
    from.pilot().ok(RotationEndpoints.SET_ROTATION.target(),
        at + "'rule':{'target':'db','keys':['v'],'userKey':'u','length':32}}");
    move();

    String report = RotationEndpoints.REPORT_ROTATION_TEST.target();
    assertThat(to.pilot().ok(report, at + "'id':'1'}").body()).contains("\"readOnly\":true", "\"state\":\"due\"");
    assertThat(to.pilot().ok(report, at
        + "'id':'1','observation':{'login':{'outcome':'accepted','version':1},'intervalSeconds':60,'examinedVersion':1}}")
        .body())
        .contains("\"state\":\"ok\"");
    assertThat(to.importFile(export())).isEmpty();
  }

  @Test
  void reachedLimitIsNamedAndRaisedFirst() throws Exception {
    from.put("a", "v");
    from.update("'limits':{'secrets':1}");
    move();
    from.update("'limits':{'secrets':2}");
    from.put("b", "v");
    List<byte[]> file = export();
    assertThat(to.importFile(file)).containsExactly(secret("b, version 1 and later"), "setting max secrets");
    assertThat(to.prune(file, false)).isEmpty();
  }

  @Test
  void pruneNeverOpensClosedTenant() throws Exception {
    from.allow("app");
    from.pilot().tenant("close", from.name());
    move();
    from.pilot().tenant("open", from.name());
    from.pilot().allowRead("app", from.id(".*"), from.path(".*"));
    to.admin().ok("/v1/tenants/grants", "{'name':'" + to.name() + "','reason':'import','seconds':600}");
    assertThat(to.prune(export(), true)).containsExactly("policy app", "setting closed to operator");
  }

  /** A chunk in the first release's format, with one version of the secret {@code db}. */
  private byte[] releasedChunk(MovingTenant signer, long position, int number, long version, MetadataFields metadata) {
    EventStore store = signer.cluster().leaderStore();
    ExportSource source = store.tenantChunks().buildExportSource(to.name(), position,
        new byte[ExportSource.FILE_ID_BYTES]);
    MovedSecret secret = new MovedSecret("db", source.time(), 10, metadata.encode(),
        List.of(new MovedSecret.Version(version, source.time(), MovedSecret.State.LIVE,
            Optional.of("{\"v\":\"released\"}".getBytes(UTF_8)), 1, "")),
        MovedSecret.Extent.NONE);
    try (
        TenantChunk chunk = new TenantChunk(source, number, false, TenantDescription.NONE, new byte[0], List.of(secret),
            List.of(), TenantSettings.NONE, new TreeMap<>(), new byte[0])) {
      return store.tenantChunks().encrypt(chunk, to.cluster().leaderStore().tenantChunks().importKey());
    }
  }

  private void importFromAnotherSource() throws Exception {
    assertThat(to.importFile(List.of(releasedChunk(to, 1, 0, 1, MetadataFields.NONE)))).isEmpty();
  }

  @Test
  void unrelatedSecretIsNotReplaced() throws Exception {
    importFromAnotherSource();
    for (int version = 1; version <= 11; version++) {
      from.put("db", "unrelated");
    }
    from.vault("POST", "secret/metadata/db", "{'cas_required':true}");
    assertThat(to.importFile(export())).containsExactly(secret("db, version 2 and later"));
    assertThat(to.get("db", 0).body()).contains("released");
    assertThat(to.vault("GET", "secret/metadata/db", "").body()).contains("\"cas_required\":false");
  }

  @Test
  void equalValueFromAnotherSourceIsContinued() throws Exception {
    importFromAnotherSource();
    from.put("db", "released");
    from.put("db", "new");
    move();
    assertThat(to.get("db", 0).body()).contains("new");
  }

  @Test
  void creationTimeIsComparedUnderLifetime() throws Exception {
    importFromAnotherSource();
    from.vault("POST", "secret/metadata/db", "{'delete_version_after':'24h'}");
    from.put("db", "released");
    assertThat(to.importFile(export())).containsExactly(secret("db, version 1"));
  }

  @Test
  void bindingOutlastsValuesThatSourcePushedOut() throws Exception {
    from.allow("other");
    from.bind("db", "app");
    from.put("db", "bound");
    move();
    from.vault("DELETE", "secret/metadata/db", "");
    for (int version = 2; version <= 11; version++) {
      from.put("db", "open");
    }
    List<byte[]> file = export();
    List<String> onlyMetadata = to.send(file, true, List.of(), false).getFirst().changes().stream()
        .filter(change -> change.what().startsWith("metadata")).map(TenantImportAnswer.Change::id).toList();
    for (boolean preparing : List.of(true, false)) {
      to.send(file, false, onlyMetadata, preparing);
      assertThat(to.get(to.workload("other"), "db", 1).status()).isEqualTo(401);
    }
    assertThat(to.prune(file, true)).isEmpty();
    assertThat(to.get(to.workload("other"), "db", 1).status()).isEqualTo(404);
    assertThat(to.get(to.workload("other"), "db", 0).body()).contains("open");
  }

  @Test
  void preparingWidensNoAccess() throws Exception {
    from.put("deleted", "v");
    from.changeVersion("delete", "deleted", 1);
    from.bind("bound", "app");
    move();
    from.changeVersion("undelete", "deleted", 1);
    from.vault("DELETE", "secret/metadata/bound", "");
    List<byte[]> file = export();
    List<String> approved = to.approve(file, true);
    assertThat(approved).hasSize(2);
    assertThat(to.send(file, false, approved, true).getFirst().changes()).noneMatch(TenantImportAnswer.Change::applied);
    assertThat(to.get("deleted", 1).status()).isEqualTo(404);
    assertThat(MovingTenant.differences(to.send(file, false, approved, false))).isEmpty();
    assertThat(to.get("deleted", 1).status()).isEqualTo(200);
  }

  @Test
  void deletionBelowNewestVersionIsRespected() throws Exception {
    from.put("db", "1");
    from.put("db", "2");
    from.changeVersion("delete", "db", 2);
    move();
    to.changeVersion("delete", "db", 1);
    from.put("db", "3");
    assertThat(to.importFile(export())).contains(secret("db, version 3 and later"));
    assertThat(to.get("db", 0).status()).isEqualTo(404);
  }

  @Test
  void firstReleaseSendsMetadataOnce() throws Exception {
    List<byte[]> file = List.of(releasedChunk(from, 1, 0, 1, MetadataFields.NONE.withCasRequired(true)),
        releasedChunk(from, 1, 1, 2, MetadataFields.NONE));
    assertThat(to.importFile(file)).isEmpty();
    assertThat(to.prune(file, true)).isEmpty();
    assertThat(to.vault("GET", "secret/metadata/db", "").body()).contains("\"cas_required\":true");
  }

  @Test
  void releasedFileDiffersOnlyAfterAnotherExport() throws Exception {
    from.put("db", "v");
    List<byte[]> first = List.of(releasedChunk(from, 1, 0, 1, MetadataFields.NONE));
    assertThat(to.importFile(first)).isEmpty();
    assertThat(to.importFile(first)).isEmpty();
    List<byte[]> second = List.of(releasedChunk(from, 2, 0, 2, MetadataFields.NONE));
    assertThat(to.dryRun(second)).containsExactly("export file");
    assertThat(to.importFile(second)).containsExactly("export file");
    assertThat(to.importFile(second)).containsExactly("export file");
    assertThat(to.get("db", 2).status()).isEqualTo(200);
  }

  @Test
  void lastLabelIsRemoved() throws Exception {
    from.put("db", "v");
    from.update("'labels':{'a':'1'}");
    move();
    assertThat(from.update("'labels':{}").body()).contains(from.name()).doesNotContain("\"a\"");
    List<byte[]> file = export();
    assertThat(to.dryRun(file)).containsExactly("label a");
    assertThat(to.prune(file, false)).isEmpty();
    assertThat(to.dryRun(file)).isEmpty();
  }
}
