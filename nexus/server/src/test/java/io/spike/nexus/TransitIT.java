package io.spike.nexus;

import static io.spike.nexus.TransitCaller.pilot;
import static io.spike.nexus.TransitCaller.pilotId;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.Reason;
import io.spike.api.Routes;
import io.spike.api.audit.AuditFindings;
import io.spike.api.wire.Codecs;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RequestScope;
import io.spike.nexus.log.WriteGate;
import io.spike.nexus.tenant.Tenants;
import io.spike.nexus.transit.OpenKey;
import io.spike.nexus.transit.TransitCipher;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.transit.TransitAction;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The transit engine's permissions, consistency, audit records and limits. */
@ExtendWith(SharedCluster.class)
class TransitIT {

  private static final String APP = "spiffe://spike.ist/workload/transit";
  private static final byte[] NOTHING = {};

  private TestCluster cluster;
  private AuditCaller admin;

  @BeforeEach
  void connect(TestCluster shared) {
    cluster = shared;
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
  }

  private void grant(String tenant, String policy, String path, String permission) throws Exception {
    new AuditCaller(cluster, pilotId(tenant)).ok("/v1/acl/policy", policy(policy, path, permission));
  }

  private static String policy(String name, String path, String permission) {
    return "{'name':'" + name + "','spiffeidPattern':'^spiffe://spike[.]ist/workload/transit$','pathPattern':'^" + path
        + "$','permissions':['" + permission + "']}";
  }

  private TransitCaller as(String id, String tenant) {
    return new TransitCaller(cluster.client(cluster.follower(), id), tenant);
  }

  @Test
  void policiesGrantEachActionByKeyName() throws Exception {
    String tenant = "transit-policies";
    String ciphertext = pilot(cluster, 0, tenant).encrypt("orders", "a");
    pilot(cluster, 0, tenant).encrypt("other", "a");
    TransitCaller app = as(APP, tenant);
    Map<String, String> requests = Map.of("encrypt/KEY", "POST encrypt/KEY", "decrypt/KEY", "POST decrypt/KEY",
        "rewrap/KEY", "POST rewrap/KEY", "datakey/plaintext/KEY", "POST datakey/plaintext/KEY", "datakey/wrapped/KEY",
        "POST datakey/wrapped/KEY", "read/KEY", "GET keys/KEY", "manage/KEY", "POST keys/KEY/rotate");
    String body = "{'plaintext':'','ciphertext':'" + ciphertext + "'}";
    List<String> paths = List.copyOf(requests.keySet());
    for (int i = 0; i < paths.size(); i++) {
      String request = requests.getOrDefault(paths.get(i), "");
      app.call(403, request.replace("KEY", "orders"), body);
      grant(tenant, "p" + i, TransitAction.PREFIX + paths.get(i).replace("KEY", "orders"), "execute");
      app.call(200, request.replace("KEY", "orders"), body);
    }
    app.tryDecrypt(403, "other", ciphertext);
    assertThat(VaultCalls.call(app.client(), 200, "POST", tenant + "/sys/capabilities-self",
        "{\"paths\":[\"transit/decrypt/orders\",\"transit/decrypt/other\"]}").body())
        .contains("decrypt/orders\":[\"update\"]", "decrypt/other\":[\"deny\"]");

    grant(tenant, "any-key", TransitAction.PREFIX + "encrypt/.*", "execute");
    assertThat(app.call(400, "POST encrypt/typo", body).body()).contains("encryption key not found");
  }

  @Test
  void broadPolicyGrantsNothingAndReportsAgree() throws Exception {
    String tenant = "transit-reports";
    String ciphertext = pilot(cluster, 0, tenant).encrypt("orders", "a");
    AuditCaller pilot = new AuditCaller(cluster, pilotId(tenant));
    String explain = "{'spiffeid':'" + APP + "','action':'execute','path':'"
        + TransitAction.DECRYPT.fullPath(tenant, "orders") + "'}";
    grant(tenant, "broad", ".*", "super");
    as(APP, tenant).tryDecrypt(403, "orders", ciphertext);
    assertThat(pilot.ok("/v1/acl/explain", explain).body()).contains("\"allowed\":false",
        "does not grant transit access");

    assertThat(pilot.ok("/v1/acl/simulate", "{'since':'2020-01-01T00:00:00Z','policies':["
        + policy("right", TransitAction.PREFIX + "decrypt/.*", "execute") + "]}").body())
        .contains(TransitAction.DECRYPT.fullPath(tenant, "orders"));

    grant(tenant, "right", TransitAction.PREFIX + "decrypt/orders", "execute");
    grant(tenant, "typo", TransitAction.PREFIX + "decrypt/odrers", "execute");
    grant(tenant, "reader", TransitAction.PREFIX + "read/orders", "read");
    assertThat(as(APP, tenant).decrypt("orders", ciphertext)).isEqualTo("a");
    assertThat(pilot.ok("/v1/acl/explain", explain).body()).contains("\"allowed\":true");
    assertThat(pilot.ok("/v1/audit/who-can", explain).body()).contains("right version 1").doesNotContain("broad");
    assertThat(pilot.ok("/v1/acl/lint", "{}").body())
        .contains("any existing transit key", "only execute has an effect").doesNotContain("\"right\"");
    assertThat(as(APP, tenant).client().post("/v1/store/secrets?action=get",
        "{\"path\":\"" + TransitAction.MANAGE.fullPath(tenant, "orders") + "\"}").status())
        .as("the key's record is not a secret").isEqualTo(404);
    pilot.ok("/v1/acl/policy?action=delete", "{'id':'broad'}");
  }

  @Test
  void folderPilotsAndAuditorsCannotUseKeys() throws Exception {
    String tenant = "transit-roles";
    String ciphertext = pilot(cluster, 0, tenant).encrypt("orders", "a");
    as(pilotId(tenant) + "/spike", tenant).tryDecrypt(403, "orders", ciphertext);
    assertThat(new AuditCaller(cluster, pilotId(tenant) + "/spike")
        .post("/v1/acl/policy", policy("p", TransitAction.PREFIX + "decrypt/orders", "execute"))
        .header("X-Spike-Message")).contains("belong to the whole tenant");
    TransitCaller auditor = as(pilotId(tenant) + "/role/auditor", tenant);
    auditor.tryDecrypt(403, "orders", ciphertext);
    auditor.call(200, "GET keys/orders", "");
  }

  @Test
  void everyNodeUsesRotationAndSettingsAtOnce() throws Exception {
    String tenant = "transit-nodes";
    String first = pilot(cluster, 0, tenant).encrypt("k", "a");
    for (int node = 0; node < 3; node++) {
      pilot(cluster, node, tenant).rotate("k");
      String ciphertext = pilot(cluster, (node + 1) % 3, tenant).encrypt("k", "b");
      assertThat(ciphertext).startsWith("vault:v" + (node + 2) + ":");
      assertThat(pilot(cluster, (node + 2) % 3, tenant).decrypt("k", ciphertext)).isEqualTo("b");
    }
    pilot(cluster, cluster.leader(), tenant).call(200, "POST keys/k/config", "{'min_decryption_version':2}");
    assertThat(pilot(cluster, cluster.follower(), tenant).tryDecrypt(400, "k", first).body()).contains("too old");
  }

  @Test
  void concurrentFirstUsesAndRotationsLoseNoVersion() throws Exception {
    String tenant = "transit-races";
    pilot(cluster, 0, tenant).encrypt("first", "a");
    List<Callable<String>> requests = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      TransitCaller caller = pilot(cluster, i % 3, tenant);
      requests.add(() -> {
        String ciphertext = caller.encrypt("k", "a");
        caller.rotate("k");
        return ciphertext;
      });
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> ciphertext : threads.invokeAll(requests)) {
        assertThat(pilot(cluster, 0, tenant).decrypt("k", ciphertext.get())).isEqualTo("a");
      }
    }
    assertThat(pilot(cluster, 0, tenant).encrypt("k", "a")).startsWith("vault:v7:");
    assertThat(text(pilot(cluster, 0, tenant).call(200, "LIST keys", ""), "data", "keys"))
        .isEqualTo("[\"first\",\"k\"]");
  }

  @Test
  void closedSealedAndErasedTenants() throws Exception {
    String tenant = "transit-states";
    TransitCaller pilot = pilot(cluster, cluster.leader(), tenant);
    TransitCaller superuser = new TransitCaller(admin.client(), tenant);
    String ciphertext = pilot.encrypt("k", "a");
    assertThat(superuser.decrypt("k", ciphertext)).isEqualTo("a");
    new AuditCaller(cluster, pilotId(tenant)).tenant("close", tenant);
    superuser.tryDecrypt(403, "k", ciphertext);
    superuser.call(403, "POST keys/k/config", "{'deletion_allowed':true}");
    admin.ok("/v1/tenants/grants", "{'name':'" + tenant + "','reason':'incident','seconds':600}");
    assertThat(superuser.decrypt("k", ciphertext)).isEqualTo("a");

    admin.tenant("seal", tenant);
    pilot.tryDecrypt(503, "k", ciphertext);
    pilot.call(503, "GET keys/k", "");
    pilot.call(503, "LIST keys", "");
    admin.tenant("unseal", tenant);
    assertThat(pilot.decrypt("k", ciphertext)).isEqualTo("a");
    admin.ok("/v1/tenants?action=erase", "{'name':'" + tenant + "','confirm':'" + tenant + "'}");
    pilot.tryDecrypt(404, "k", ciphertext);
  }

  @Test
  void usesAndChangesAreAuditedWithKeyName() throws Exception {
    String tenant = "transit-audit";
    TransitCaller pilot = pilot(cluster, cluster.leader(), tenant);
    String ciphertext = pilot.encrypt("k", "a");
    pilot.rotate("k");
    pilot.call(400, "POST decrypt/k", "{'batch_input':[{'ciphertext':'" + ciphertext + "'},{'ciphertext':'x'}]}");
    as(APP, tenant).tryDecrypt(403, "k", ciphertext);
    String paths = "tenants/" + tenant + "/" + TransitAction.PREFIX;
    await().atMost(TestCluster.TIMEOUT).untilAsserted(
        () -> assertThat(admin.query("{'tenant':'" + tenant + "','operation':'transit'}").records())
            .extracting(AuditRecord::operation, AuditRecord::path, AuditRecord::outcome).containsExactlyInAnyOrder(
                tuple("transit key change", paths + "manage/k", ""), tuple("transit list change", paths + "list", ""),
                tuple("transit encrypt", paths + "encrypt/k", ""), tuple("transit key change", paths + "manage/k", ""),
                tuple("transit decrypt", paths + "decrypt/k", "batch_partly_served"),
                tuple("transit decrypt", paths + "decrypt/k", "denied")));
  }

  @Test
  void bothVerifiersProveQueryForKeyChanges(@TempDir Path directory) throws Exception {
    String tenant = "transit-proofs";
    pilot(cluster, cluster.leader(), tenant).call(200, "POST keys/k", "");
    String path = TransitAction.MANAGE.fullPath(tenant, "k");
    long first = admin.query("{'path':'" + path + "'}").records().getFirst().position().sequence();
    AuditSpan span = admin.call(Routes.AUDIT_SPAN, "{'first':" + first + ",'last':" + (first + 1) + ",'support':true}",
        Codecs.of(AuditSpan.class));
    BothVerifiers verifiers = new BothVerifiers(admin.client().get(Routes.AUDIT_KEY).body(), directory);
    String range = " --from " + first + " --to " + (first + 1);
    verifiers.accept(new AuditFindings(AuditFindings.FORMAT_2,
        "--path '" + path + "' --operation 'transit key change'" + range, List.of(new AuditFindings.Found(first, 0)),
        span));
    verifiers.accept(new AuditFindings(AuditFindings.FORMAT_2, "--operation 'transit list change'" + range,
        List.of(new AuditFindings.Found(first + 1, 0)), span));
  }

  @Test
  void auditApisRevealNoKeyMaterial() throws Exception {
    String tenant = "transit-material";
    pilot(cluster, cluster.leader(), tenant).call(200, "POST keys/k", "");
    EventStore store = cluster.leaderStore();
    long sequence = store.metadata().sequence(store.tenants().number(tenant).orElseThrow(),
        TransitAction.MANAGE.path("k"));
    // The material follows two field headers of two bytes each.
    byte[] material = Arrays.copyOfRange(StoredTransitKeys.of(store).readContent(sequence), 4, 36);
    List<String> encodings = new ArrayList<>(List.of(HexFormat.of().formatHex(material)));
    for (int offset = 0; offset < 3; offset++) {
      encodings.add(Base64.getEncoder().encodeToString(Arrays.copyOfRange(material, offset, offset + 24)));
    }
    String entry = "{'from':N,'first':N,'last':N,'sequence':N}".replace("N", String.valueOf(sequence));
    assertThat(admin.ok(Routes.AUDIT_LOG, entry).body()).contains(TransitAction.MANAGE.path("k"));
    for (String route : List.of(Routes.AUDIT_LOG, Routes.AUDIT_PROVE, Routes.AUDIT_SPAN)) {
      assertThat(admin.ok(route, entry).body()).doesNotContain(encodings);
    }
  }

  @Test
  void recreatedKeyReportsCiphertextsOfDeletedOne() throws Exception {
    TransitCaller pilot = pilot(cluster, 0, "transit-delete");
    String ciphertext = pilot.encrypt("k", "a");
    pilot.call(400, "DELETE keys/k", "");
    pilot.call(200, "POST keys/k/config", "{'deletion_allowed':true}");
    pilot.call(204, "DELETE keys/k", "");
    pilot.call(404, "LIST keys", "");
    pilot.call(200, "POST keys/k", "");
    assertThat(pilot.tryDecrypt(400, "k", ciphertext).body()).contains("did not create the ciphertext");
  }

  @Test
  void unsupportedAndOversizedRequestsAreRejected() throws Exception {
    TransitCaller pilot = pilot(cluster, 0, "transit-input");
    for (String body : List.of("{'type':'rsa-2048'}", "{'convergent_encryption':true}", "{'exportable':true}")) {
      assertThat(pilot.call(400, "POST keys/k", body).body()).contains("supported");
    }
    for (String request : List.of("POST sign/k", "GET export/encryption-key/k", "GET backup/k", "POST keys/k/import")) {
      assertThat(pilot.call(400, request, "").body()).contains("this transit operation is not supported");
    }
    assertThat(pilot.call(400, "POST keys/a%2Fb", "").body()).contains("a key name");
    assertThat(pilot.call(400, "POST encrypt/k",
        "{'batch_input':[" + String.join(",", Collections.nCopies(1001, "{'plaintext':''}")) + "]}").body())
        .contains("at most 1000 items");
    pilot.call(404, "GET keys/k", "");
    String largest = "a".repeat(1024 * 1024);
    assertThat(pilot.decrypt("k", pilot.encrypt("k", largest))).isEqualTo(largest);
    assertThat(pilot.call(400, "POST encrypt/k",
        "{'plaintext':'" + Base64.getEncoder().encodeToString(new byte[1024 * 1024 + 1]) + "'}").body())
        .contains("larger than 1 MiB");
  }

  @Test
  void mountAliasNamedTransitKeepsWorking() throws Exception {
    String tenant = "transit-alias";
    TransitCaller pilot = pilot(cluster, 0, tenant);
    admin.ok("/v1/secrets/mounts", "{'tenant':'" + tenant + "','path':'transit','folder':'buses'}");
    pilot.call(200, "POST data/route", "{'data':{'number':'42'}}");
    assertThat(pilot.decrypt("k", pilot.encrypt("k", "a"))).isEqualTo("a");
    assertThat(text(pilot.call(200, "GET data/route", ""), "data", "data", "number")).isEqualTo("42");
  }

  /** The service as a node creates it, except for its clock and its limit. */
  private TransitCipher cipher(Duration clockOffset, long meanEncryptions) {
    return cipher(clockOffset, meanEncryptions, WriteGate.OPEN);
  }

  private TransitCipher cipher(Duration clockOffset, long meanEncryptions, WriteGate gate) {
    NexusNode node = cluster.node(cluster.follower());
    InstantSource clock = InstantSource.system();
    LogReader reader = new LogReader(node.store(), node.raft()::confirmRead, clock);
    LogWriter writer = new LogWriter(node.store(), node.raft()::submit, clock, _ -> {}, gate, _ -> Optional.empty());
    return new TransitCipher(node.store(), new Tenants(node.store(), reader, writer, false), reader, writer,
        InstantSource.offset(clock, clockOffset), meanEncryptions, "spiffe://spike.ist/spike/nexus/1");
  }

  private OpenKey open(TransitCipher cipher, String tenant) throws Exception {
    Authorizer authorizer = new Authorizer(cluster.roles, (_, _, _) -> Optional.empty(), _ -> Optional.empty());
    Access access = new Access(authorizer.principal(SpiffeId.parse(TestCluster.SUPERUSER)), Operation.TRANSIT_ENCRYPT,
        TransitAction.ENCRYPT.fullPath(tenant, "k"));
    FutureTask<OpenKey> request = new FutureTask<>(() -> cipher.openForEncryption(
        new Call(new Permissions(authorizer, access, ""), "test", ReadMode.DEFAULT, Call.deadlineFromNow()), tenant,
        "k").value());
    return RequestScope.run(() -> {
      RequestScope.setPermissions(new Permissions(authorizer, access, ""));
      request.run();
      return request;
    }).get();
  }

  @Test
  void keyStillEncryptsIfThereIsNoRoomForItsScheduledRotation() throws Exception {
    pilot(cluster, 0, "transit-no-room").call(200, "POST keys/k", "{'auto_rotate_period':'1h'}");
    TransitCipher cipher = cipher(Duration.ofHours(2), 1L << 30, (_, _) -> {
      throw Failure.notReady(Reason.DISK_FULL, "the disks are full");
    });
    try (OpenKey key = open(cipher, "transit-no-room")) {
      assertThat(key.encrypt(0, NOTHING, NOTHING, NOTHING).text()).startsWith("vault:v1:");
      assertThat(key.warning().orElseThrow()).contains("due for rotation", "the disks are full");
    }
  }

  @Test
  void keyStillEncryptsIfFreezeRefusesItsRotation() throws Exception {
    pilot(cluster, 0, "transit-frozen").call(200, "POST keys/k", "{'auto_rotate_period':'1h'}");
    TransitCipher cipher = cipher(Duration.ofHours(2), 1,
        (_, _) -> new Outcome.Refused(new Refusal.ClusterFrozen(), 0, 0));
    try (OpenKey key = open(cipher, "transit-frozen")) {
      assertThat(key.encrypt(0, NOTHING, NOTHING, NOTHING).text()).startsWith("vault:v1:");
      assertThat(key.warning().orElseThrow()).contains("due for rotation", "frozen");
    }
  }

  @Test
  void exhaustedVersionRotatesAndOnlyDecrypts() throws Exception {
    String tenant = "transit-nonces";
    TransitCaller pilot = pilot(cluster, 0, tenant);
    pilot.call(200, "POST keys/k", "");
    TransitCipher cipher = cipher(Duration.ZERO, 1);
    String last;
    try (OpenKey key = open(cipher, tenant)) {
      last = key.encrypt(0, NOTHING, NOTHING, NOTHING).text();
    }
    assertThat(pilot.encrypt("k", "a")).startsWith("vault:v2:");
    assertThat(pilot.decrypt("k", last)).isEmpty();
    try (OpenKey key = open(cipher, tenant)) {
      assertThatThrownBy(() -> key.encrypt(1, NOTHING, NOTHING, NOTHING)).hasMessageContaining("limit of encryptions");
    }
  }

  @Test
  void keyRotatesOnceAfterItsPeriod() throws Exception {
    String tenant = "transit-period";
    pilot(cluster, 0, tenant).call(200, "POST keys/k", "{'auto_rotate_period':'2h'}");
    List<Integer> versions = new ArrayList<>();
    for (int hours : List.of(1, 3, 4)) {
      try (OpenKey key = open(cipher(Duration.ofHours(hours), Long.MAX_VALUE), tenant)) {
        versions.add(key.encrypt(0, NOTHING, NOTHING, NOTHING).version());
      }
    }
    assertThat(versions).containsExactly(1, 2, 2);
  }

  @Test
  @Tag("nightly")
  void keysAndVersionsAreLimited() throws Exception {
    String tenant = "transit-limits";
    TransitCaller pilot = pilot(cluster, cluster.leader(), tenant);
    List<String> ciphertexts = new ArrayList<>();
    pilot.call(200, "POST keys/k", "{'auto_rotate_period':'1h'}");
    for (int i = 1; i < 1000; i++) {
      pilot.rotate("k");
      pilot.call(200, "POST keys/k" + i, "");
    }
    assertThat(pilot.call(400, "POST keys/more", "").body()).contains("at most 1000 transit keys");
    assertThat(pilot.call(400, "POST keys/k/rotate", "").body()).contains("at most 1000 versions");
    try (OpenKey key = open(cipher(Duration.ofHours(2), 1), tenant)) {
      assertThat(key.warning().orElseThrow()).contains("due for rotation");
      ciphertexts.add(key.encrypt(0, NOTHING, NOTHING, NOTHING).text());
    }
    ciphertexts.add(pilot.encrypt("k", ""));
    assertThat(ciphertexts.getLast()).as("the nonce limit overrides the version limit").startsWith("vault:v1001:");
    pilot.call(200, "POST keys/k/config", "{'min_decryption_version':1000,'min_encryption_version':1000}");
    pilot.call(200, "POST keys/k/trim", "{'min_available_version':1000}");
    pilot.rotate("k");
    for (String ciphertext : ciphertexts) {
      assertThat(pilot.decrypt("k", ciphertext)).isEmpty();
    }
  }
}
