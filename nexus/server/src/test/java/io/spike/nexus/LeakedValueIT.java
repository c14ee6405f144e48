package io.spike.nexus;

import static io.spike.api.IncidentItem.State.REPLACED;
import static io.spike.api.IncidentItem.State.UNKNOWN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AuditGap;
import io.spike.api.IncidentItem;
import io.spike.api.LeakMatch;
import io.spike.api.LeakedValueResponse;
import io.spike.api.Limits;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.store.EventStore;
import io.spike.store.metadata.RecordKind;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches for leaked values. The cluster is not shared, because they cover all tenants. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class LeakedValueIT {

  private static final String ROUTE = IncidentEndpoints.OPEN_VALUE_INCIDENT.target();
  private static final String AUDITOR = "spiffe://spike.ist/spike/pilot/role/auditor";

  @TempDir
  private static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.ready(directory, 1);
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static String request(String text, String fields) {
    return "{'value':'" + encode(text) + "'" + fields + "}";
  }

  private static LeakedValueResponse search(AuditCaller caller, String text) throws Exception {
    LeakedValueResponse response = LeakedValueResponse.pending("");
    do {
      response = PeopleFixture.call(caller, IncidentEndpoints.OPEN_VALUE_INCIDENT,
          request(text, ",'after':'" + response.next() + "'"));
    } while (!response.next().isEmpty());
    return response;
  }

  private static String newToken(IncidentTenant t) throws Exception {
    return TestIssuer.token(cluster.tokenClient(0, ""), t.name, "sso", "default", t.provider.jwt("ann"));
  }

  @Test
  void secretIdIsFollowedAndNotUsedUp() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "single-use");
    t.vault(t.pilot, "POST auth/approle/role/web", "{'secret_id_num_uses':1}");
    String secretId = t.createSecretId(t.pilot);

    LeakedValueResponse found = search(t.pilot, "ROLE_ID=web\nSECRET_ID=" + secretId);

    assertThat(found.matches()).extracting(LeakMatch::kind).containsExactly("secret-id");
    assertThat(found.gaps()).isEmpty();
    assertThat(t.responder.unresolved(found.id())).containsExactly("exposed secret-ids " + t.login("approle:web"));
    assertThat(search(t.pilot, secretId).existing()).isTrue();
    assertThat(t.read(t.logInWith(secretId), "db")).isEqualTo(200);
    assertThat(t.responder.unresolved(found.id())).contains("exposed tokens " + t.login("approle:web"),
        "exposed secret " + t.path("db"));
    assertThat(search(t.pilot, UUID.randomUUID().toString()).gaps()).extracting(AuditGap::reason)
        .containsExactly("unsearched_secret_ids");
  }

  @Test
  @Tag("nightly")
  void pilotCannotTestManyWordsAgainstManyRoles() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "roles");
    for (int role = 0; role < 20; role++) {
      t.vault(t.pilot, "POST auth/approle/role/r" + role, "{}");
    }
    String words = String.join(" ", IntStream.range(0, 51_000).mapToObj("word-%011d"::formatted).toList());

    assertThatThrownBy(() -> search(t.pilot, words)).hasMessageContaining("400");
    assertThat(search(t.pilot, t.createSecretId(t.pilot)).matches()).hasSize(1);
  }

  @Test
  void tokenIsFollowed() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "token");
    t.put("shared/key");
    String token = newToken(t);
    t.read(t.withToken(token), "shared/key");

    LeakedValueResponse found = search(t.pilot, "curl -H 'X-Vault-Token: " + token + "'");

    assertThat(found.matches()).extracting(LeakMatch::name).containsExactly(t.login("sso:ann"));
    assertThat(found.notes()).isEmpty();
    assertThat(t.responder.unresolved(found.id())).containsExactly("exposed tokens " + t.login("sso:ann"),
        "exposed secret " + t.path("shared/key"));
    assertThat(search(t.pilot, token).id()).isEqualTo(found.id());
  }

  @Test
  void resultDoesNotDependOnWhatCallerMayNotRead() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "closed");
    IncidentTenant other = new IncidentTenant(cluster, "neighbor");
    String correct = t.put("key") + "\n" + t.createSecretId(t.pilot);
    String wrong = IncidentTenant.newValue() + "\n" + UUID.randomUUID();

    assertThat(search(other.pilot, correct)).isEqualTo(search(other.pilot, wrong));
    assertThat(search(other.pilot, newToken(t)).toString()).contains("unsearched_token").doesNotContain("sso:ann");
    for (AuditCaller caller : List.of(other.pilot, new AuditCaller(cluster, AUDITOR), t.logIn("default", "ann"),
        new AuditCaller(cluster, AuditCaller.SCOPED + "closed/team"))) {
      assertThat(caller.post(ROUTE, request(correct, ",'tenant':'closed','dryRun':true")).status()).isEqualTo(401);
    }
    t.pilot.tenant("close", t.name);
    try {
      LeakedValueResponse found = search(t.admin, correct);
      assertThat(found).isEqualTo(search(t.admin, wrong));
      assertThat(found.gaps()).extracting(AuditGap::reason).contains("unsearched_closed_tenant");
      assertThat(search(t.pilot, correct).matches()).hasSize(2);
    } finally {
      t.pilot.tenant("open", t.name);
    }
  }

  @Test
  void sealedTenantStaysGapUntilDecision() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "open");
    t.admin.put("tenants/sealed/db", "{'a':'1'}");
    Responder responder = new Responder(t.admin);
    t.admin.tenant("seal", "sealed");
    String id = search(t.admin, t.put("key")).id();
    List<String> whileSealed = responder.unresolved(id);
    t.admin.tenant("unseal", "sealed");

    assertThat(responder.unresolved(id)).isEqualTo(whileSealed)
        .containsExactly("exposed credential password", "unknown gap unsearched_sealed_tenant sealed");
    t.put("key");
    responder.confirm(id, REPLACED);
    assertThat(responder.close(id)).isEqualTo(409);
    responder.confirm(id, UNKNOWN);
    assertThat(responder.close(id)).isEqualTo(200);
  }

  @Test
  void nobodyGetsAllClear() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "viewers");
    String value = t.put("payroll");
    t.pilot.put(t.path("env"), "{'url':'postgres://app:" + value + "@db/shop'}");
    String id = search(t.pilot, value).id();
    Responder auditor = new Responder(new AuditCaller(cluster, AUDITOR));

    assertThat(cluster.node(0).incidentMonitor().scanIncidents()).containsEntry(t.name, 1L);
    assertThat(auditor.unresolved(id)).containsExactly("exposed credential in tenant viewers");
    assertThat(auditor.report(id)).doesNotContain("payroll");
    assertThat(auditor.debt()).anyMatch(path -> path.startsWith("incident:" + id));
    assertThat(auditor.listAbout(t.path("payroll"))).isEqualTo(auditor.listAbout(t.path("db")));
    assertThat(auditor.listAbout(t.path("db")).gaps()).anyMatch(gap -> gap.message().contains(id));
    assertThat(t.responder.itemsAbout(t.path("db"))).isEmpty();

    t.put("payroll");
    t.pilot.put(t.path("env"), "{'url':'postgres://app:" + value + "@replica/shop'}");
    assertThat(auditor.unresolved(id)).containsExactly("unknown credential in tenant viewers");
    assertThat(t.responder.itemsAbout(t.path("env"))).containsExactly(id + " exposed credential");
    assertThat(t.responder.itemsAbout(t.path("payroll"))).containsExactly(id + " replaced credential");
  }

  @Test
  void rotatedPasswordGetsItemToRotate() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "rotated");
    String value = IncidentTenant.newValue();
    t.pilot.put(t.path("db"), "{'user':'a','password':'" + value + "'}");
    t.pilot.ok(RotationEndpoints.SET_ROTATION.target(), "{'path':'" + t.path("db") + "'," + ManagedSecret.RULE + "}");

    String id = search(t.pilot, value).id();

    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret " + t.path("db"));
    assertThat(t.responder.get(id).credentials()).flatMap(IncidentItem::commands)
        .containsExactly("spike incident rotate " + id);
  }

  @Test
  void searchIsAuditedAndInputIsNotStored() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "stored");
    String value = t.put("key");
    String unmatched = IncidentTenant.newValue();
    String input = value + "\n" + unmatched;
    assertThat(search(t.pilot, unmatched).id()).isEmpty();
    t.responder.debtReport();
    assertThat(t.pilot.query("{'operation':'incident change'}").toString()).contains("/v1/audit/incidents?value");

    LeakedValueResponse found = search(t.pilot, input);

    StringBuilder everything = new StringBuilder(found.toString());
    for (String invalid : List.of("{'value':'" + value + "!'}", "{'value':" + value + "}", "{}",
        request(value + "x".repeat(Limits.MAX_VALUE_BYTES), ""))) {
      RawHttps.Response response = t.pilot.post(ROUTE, invalid);
      assertThat(response.status()).isEqualTo(400);
      everything.append(response.body()).append(response.header("X-Spike-Message"));
    }
    everything.append(t.responder.report(found.id())).append(t.admin.query("{}"));
    EventStore store = cluster.leaderStore();
    List<Long> entries = store.metadata().entries(store.tenants().number(t.name).orElseThrow(),
        RecordKind.INCIDENT.name("1"), 0);
    assertThat(entries).isNotEmpty();
    entries.forEach(entry -> everything.append(new String(store.metadata().readContent(entry), ISO_8859_1)));
    List<String> forms = List.of(value, unmatched, encode(value), encode(unmatched));
    assertThat(everything).doesNotContain(forms);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        try {
          assertThat(forms).as("%s", file).noneMatch(Files.readString(file, ISO_8859_1)::contains);
        } catch (NoSuchFileException _) {
          // The node has deleted it.
        }
      }
    }
  }
}
