package io.spike.nexus;

import static io.spike.nexus.LifecycleTenant.CREATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RecordKind.CreatorLeaves;
import io.spike.store.metadata.RecordKind.Export;
import io.spike.store.metadata.RecordKind.Quota;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How to create each kind of stored thing, and how a client sees that it is in effect. */
final class LifecycleCases {

  private static final String APP = "spiffe://spike.ist/tenant/life/app";

  @FunctionalInterface
  interface Action {
    void run(LifecycleTenant tenant) throws Exception;
  }

  @FunctionalInterface
  interface Probe {
    boolean isInEffect(LifecycleTenant tenant) throws Exception;
  }

  enum Suspended {
    IN_EFFECT, UNUSABLE
  }

  /**
   * @param diffSubject under which {@code audit diff} shows it; empty if it does not
   * @param omission how an export names it if it stays behind
   */
  record Expectation(Action create, Probe probe, Suspended suspended, String diffSubject, String omission) {}

  /** @param recordKind as audit records show it */
  record Case(String name, String auditName, String recordKind, Quota quota, Export export, CreatorLeaves creatorLeaves,
      Expectation expected) {}

  private LifecycleCases() {}

  /** In an order in which they can be created. */
  static List<Case> all() {
    return Stream.concat(Stream.of(issuer(), secret(), policy()),
        RecordKind.ALL.stream().flatMap(kind -> Stream.ofNullable(of(kind))
            .map(expected -> new Case(kind.label(), kind.auditName(), kind.label(), kind.quota(), kind.export(),
                kind.creatorLeaves(), expected))))
        .toList();
  }

  private static Case issuer() {
    return new Case("issuer", "issuer put", "", Quota.STORED_BYTES, Export.OMITTED, CreatorLeaves.STAYS_IN_FORCE,
        new Expectation(t -> {
          String roles = "{'name':'pilot','spiffeId':'/spike/pilot/scope/tenants/life','boundClaims':{'sub':['ann','dan']}}";
          for (String more : List.of("",
              ",{'name':'people','groupsClaim':'groups','spiffeId':'/tenant/life/people/{sub}'}")) {
            t.superuser().ok(Routes.ISSUERS, t.provider().definition("life", "sso", roles + more).replace("\"roles\"",
                "'subjectClaim':'email','roles'"));
          }
          t.keep(CREATOR, t.logIn("pilot", "ann", "ann@x", 0), "token");
        }, t -> t.logIn("pilot", "dan", "dan@x", 0).status() == 200, Suspended.IN_EFFECT, "issuer", "issuer"));
  }

  private static Case secret() {
    return new Case("secret", "secret put", "", Quota.SECRETS_AND_BYTES, Export.INCLUDED, CreatorLeaves.STAYS_IN_FORCE,
        new Expectation(t -> t.write("secret/data/db", "{'data':{'v':'s3cret'}}"),
            t -> t.shows("GET secret/data/db", "s3cret"), Suspended.UNUSABLE, "secret", ""));
  }

  private static Case policy() {
    return new Case("policy", "policy put", "", Quota.STORED_BYTES, Export.INCLUDED, CreatorLeaves.STAYS_IN_FORCE,
        new Expectation(t -> t.holderOf(CREATOR).allowRead("app", APP, "db"),
            t -> t.vault(new AuditCaller(t.cluster(), APP), "GET secret/data/db", "").status() == 200,
            Suspended.UNUSABLE, "policy", ""));
  }

  /** Null for a kind that no tenant's request creates. */
  private static @Nullable Expectation of(RecordKind<?> kind) {
    return switch (kind) {
      case RecordKind.SecretMetadata _ -> new Expectation(t -> {
        t.write("secret/metadata/unwritten", "{'cas_required':true}");
        t.write("secret/metadata/unwritten", "{'custom_metadata':{'owner':'payments'}}");
        t.pilot().ok(RotationEndpoints.SET_ROTATION.target(),
            "{'path':'tenants/life/db','rule':{'target':'db','keys':['password'],'userKey':'user','length':32}}");
      }, t -> t.shows("GET secret/metadata/unwritten", "payments"), Suspended.UNUSABLE, "secret", "");
      case RecordKind.RotationTest _ -> new Expectation(t -> {
        String report = "{'path':'tenants/life/db','id':'1'";
        t.pilot().ok(RotationEndpoints.REPORT_ROTATION_TEST.target(), report + "}");
        t.pilot().ok(RotationEndpoints.REPORT_ROTATION_TEST.target(),
            report + ",'observation':{'login':{'outcome':'rejected','version':1},'intervalSeconds':60}}");
      }, LifecycleCases::hasRotationTest, Suspended.UNUSABLE, "", "");
      case RecordKind.TenantDefaults _ -> new Expectation(t -> {
        t.pilot().ok(Routes.AUDIT_NON_SECRET_KEYS, "{'tenant':'life','add':['build']}");
        t.write("secret/config", "{'max_versions':7}");
      }, LifecycleCases::hasDefaults, Suspended.IN_EFFECT, "defaults", "");
      case RecordKind.Mounts _ ->
        new Expectation(t -> t.holderOf(CREATOR).ok(Routes.MOUNTS, "{'path':'kv','folder':''}"),
            t -> t.shows("GET kv/data/db", "s3cret"), Suspended.UNUSABLE, "mount", "mount alias");
      case RecordKind.TransitKeys _ -> new Expectation(t -> {
        t.keep("ciphertext", t.write("transit/encrypt/orders", "{'plaintext':'aGk='}"), "data", "ciphertext");
        t.write("transit/keys/orders/rotate", "");
      }, t -> t.vault(t.pilot(), "POST transit/decrypt/orders", "{'ciphertext':'" + t.get("ciphertext") + "'}").body()
          .contains("aGk="), Suspended.UNUSABLE, "transit-key", "");
      case RecordKind.TransitKeyNames _ -> new Expectation(t -> t.write("transit/keys/listed", ""),
          t -> t.shows("LIST transit/keys", "listed"), Suspended.UNUSABLE, "transit-key", "");
      case RecordKind.Token _ -> new Expectation(t -> {
        t.keep("revoked", t.logIn("pilot", "ann", "ann@x", 0), "token");
        t.holderOf("revoked").ok(Routes.LOGOUT, "{}");
      }, t -> {
        assertThat(t.holderOf("revoked").client().get(Routes.WHOAMI).status()).isNotEqualTo(200);
        return t.holderOf(CREATOR).client().get(Routes.WHOAMI).status() == 200;
      }, Suspended.IN_EFFECT, "", "tokens");
      case RecordKind.IdCutoff _ -> new Expectation(t -> {
        t.keep("SVID's", t.vault(new AuditCaller(t.cluster(), APP), "POST auth/cert/login", ""), "auth",
            "client_token");
        t.pilot().ok(AuthEndpoints.REVOKE_TOKENS.target(), "{'spiffeId':'" + APP + "'}");
      }, t -> isRevoked(t, "SVID's"), Suspended.IN_EFFECT, "", "");
      case RecordKind.LoginCutoff _ -> new Expectation(t -> {
        t.keep("Dan's", t.logIn("pilot", "dan", "dan@x", 0), "token");
        t.pilot().ok(AuthEndpoints.REVOKE_TOKENS.target(), "{'tenant':'life','issuer':'sso','subject':'dan@x'}");
      }, t -> isRevoked(t, "Dan's"), Suspended.IN_EFFECT, "", "");
      case RecordKind.JwtCutoff _ -> new Expectation(
          t -> t.pilot().ok(AuthEndpoints.REVOKE_TOKENS.target(),
              "{'tenant':'life','issuer':'sso','subject':'pod@x','refuseEarlierJwts':true}"),
          t -> says(t.logIn("people", "pod", "pod@x", 0), "get a new JWT"), Suspended.IN_EFFECT, "", "JWT cutoff");
      case RecordKind.LoginRoles _ -> new Expectation(t -> {
        t.superuser().ok(Routes.ISSUERS, t.provider().definition("life", "teams",
            "{'name':'default','spiffeId':'/tenant/life/all/{sub}'},{'name':'sre','spiffeId':'/tenant/life/sre/{sub}',"
                + "'boundClaims':{'groups':['sre']}}"));
        t.logInAt("teams", "sre", "sam", "sam@x", 0, "sre");
        t.logInAt("teams", "default", "sam", "sam@x", 1);
      }, t -> says(t.logInAt("teams", "sre", "sam", "sam@x", 0, "sre"), "a newer JWT"), Suspended.IN_EFFECT,
          "login-roles", "login roles");
      case RecordKind.SecretIds _ -> new Expectation(t -> {
        t.write("sys/auth/approle", "{'type':'approle'}");
        t.write("auth/approle/role/web", "{'role_id':'web'}");
        t.keep("secret ID", t.write("auth/approle/role/web/secret-id", ""), "data", "secret_id");
      }, t -> t
          .vault(t.pilot(), "POST auth/approle/login", "{'role_id':'web','secret_id':'" + t.get("secret ID") + "'}")
          .status() == 200, Suspended.UNUSABLE, "secret-id", "secret ID");
      case RecordKind.SecretIdCreator _ -> new Expectation(t -> {
        t.write("auth/approle/role/once", "{'secret_id_num_uses':1}");
        t.write("auth/approle/role/once/secret-id", "");
      }, t -> t.superuser().post(Routes.AUDIT_QUERY, "{'tenant':'life','prefix':'secret-id-creators/approle/once/'}")
          .body().contains("ann@x"), Suspended.IN_EFFECT, "secret-id", "");
      case RecordKind.Groups _ -> new Expectation(t -> {
        t.pilot().ok(Routes.POLICIES, PeopleFixture.policy("dev", "group:tenants/life/sso:dev", "^db$", "read"));
        t.logIn("people", "ann", "ann@x", 0, "interns");
        t.keep("member", t.logIn("people", "ann", "ann@x", 1, "dev"), "token");
      }, t -> t.vault(t.holderOf("member"), "GET secret/data/db", "").status() == 200, Suspended.UNUSABLE, "groups",
          "group");
      case RecordKind.NewestLogin _ -> new Expectation(t -> {
        t.logIn("people", "cy", "cy@x", 1, "dev");
        t.logIn("people", "cy", "cy@x", 3, "dev");
      }, t -> says(t.logIn("people", "cy", "cy@x", 2, "dev", "admin"), "a newer JWT"), Suspended.UNUSABLE, "groups",
          "");
      case RecordKind.AccountSubjects _ -> new Expectation(t -> {
        t.logIn("people", "bob", "bob@x", 0);
        t.logIn("people", "bob", "robert@x", 1);
        t.block("robert@x");
      }, t -> says(t.logIn("people", "bob", "new@x", 2), "blocked under a name"), Suspended.IN_EFFECT, "issuer",
          "account");
      case RecordKind.SubjectAccounts _ -> new Expectation(t -> {
        t.logIn("people", "eve", "eve@x", 0);
        t.logIn("people", "eve", "evelyn@x", 1);
        t.block("evelyn@x");
      }, t -> t.block("evelyn@x").body().contains("eve@x"), Suspended.IN_EFFECT, "issuer", "account");
      case RecordKind.Incident _ -> new Expectation(
          t -> t.holderOf(CREATOR).ok(IncidentEndpoints.OPEN_INCIDENT.target(), "{'subject':'tenants/life/db'}"),
          LifecycleCases::hasIncident,
          Suspended.IN_EFFECT, "incident", "incidents");
      case RecordKind.AcknowledgedGaps _ -> new Expectation(t -> acknowledgeGap(t.holderOf(CREATOR)), t -> {
        // An acknowledgment that is already stored writes nothing.
        String query = "{'tenant':'life','path':'acknowledged-gaps','groupBy':'all'}";
        String before = t.superuser().post(Routes.AUDIT_QUERY, query).body();
        return before.contains("\"count\":1") && acknowledgeGap(t.pilot()) == 200
            && t.superuser().post(Routes.AUDIT_QUERY, query).body().contains("\"count\":1");
      }, Suspended.IN_EFFECT, "gaps", "");
      case RecordKind.ImportReceipts _ -> new Expectation(
          t -> t.superuser().ok(Routes.IMPORT_RECEIPTS, "{'tenant':'life','add':{'vault':['0123456789abcdef']}}"),
          t -> t.superuser().post(Routes.IMPORT_RECEIPTS + "?action=get", "{'tenant':'life'}").body()
              .contains("0123456789abcdef"),
          Suspended.IN_EFFECT, "", "");
      // PruningIT has a new leader resume from it.
      case RecordKind.Pruning _ -> null;
      // It belongs to no tenant. ShardHoldersIT takes it through rotations and restores.
      case RecordKind.ShardHolders _ -> null;
      // Likewise; see IdBlockIT and PointInTimeRestoreIT.
      case RecordKind.IdBlocks _ -> null;
    };
  }

  /** The token must never work again. The result shows whether the tenant's logins do. */
  private static boolean isRevoked(LifecycleTenant t, String token) throws Exception {
    assertThat(t.holderOf(token).client().get(Routes.WHOAMI).status()).isNotEqualTo(200);
    return t.logIn("pilot", "dan", "dan@x", 0).status() == 200;
  }

  private static int acknowledgeGap(AuditCaller caller) throws Exception {
    return caller.post(IncidentEndpoints.ACKNOWLEDGE_GAPS.target(),
        "{'ids':['records_missing:0123456789abcdef'],'reason':'checked'}").status();
  }

  /** The blocks of other cases open incidents too. */
  private static boolean hasIncident(LifecycleTenant t) throws Exception {
    for (int id = 1;; id++) {
      RawHttps.Response found = new Responder(t.pilot()).awaitResponse(IncidentEndpoints.GET_INCIDENT,
          String.valueOf(id));
      if (found.status() != 200 || found.body().contains("\"subject\":\"tenants/life/db\"")) {
        return found.body().contains("\"name\":\"tenants/life/db\"");
      }
    }
  }

  private static boolean hasDefaults(LifecycleTenant t) throws Exception {
    RawHttps.Response marks = t.pilot().post(Routes.AUDIT_NON_SECRET_KEYS + "?action=get", "{'tenant':'life'}");
    // A suspended tenant serves only its Vault configuration.
    return t.shows("GET secret/config", "\"max_versions\":7")
        && (marks.status() != 200 || marks.body().contains("build"));
  }

  /** A restore keeps the record, but asks for a new test. */
  private static boolean hasRotationTest(LifecycleTenant t) throws Exception {
    String status = t.pilot().post(SecretEndpoints.READ_METADATA.target(), "{'path':'tenants/life/db'}").body();
    return status.contains("testedAt") != status.contains("\"restored\":true");
  }

  private static boolean says(RawHttps.Response response, String text) {
    return response.status() != 200 && response.header("X-Spike-Message").contains(text);
  }
}
