package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.MountEndpoints;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Who may supply a transit key's material, and what follows from it. */
@ExtendWith(SharedCluster.class)
class VaultKeyImportIT {
  static final String IMPORT = CipherEndpoints.IMPORT_TRANSIT_KEY.target();
  /** Vault 2.0.1 encrypted "hi" with {@link #key}. */
  static final String DECRYPTION = "{'ciphertext':'vault:v2:gjOlNsOYjBG+Uz5EzxekmhXkNic/XLlRqKWDrgwT','context':'YW5u'}";

  static String key(String tenant, String name) {
    return "{'tenant':'" + tenant + "','name':'" + name + "','derived':true,'minDecryptionVersion':2,"
        + "'versions':[{'createdSeconds':1700000000,'material':'if9ZXbRk09ALwtvKtfEU9A=='}]}";
  }

  @Test
  void onlyAdministratorsOfServingTenantImport(TestCluster cluster) throws Exception {
    String tenant = "key-import";
    String request = key(tenant, "k");
    String manager = TestCluster.OUTSIDER + "/key-import";
    AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    AuditCaller pilot = new AuditCaller(cluster, TransitCaller.pilotId(tenant));
    pilot.ok("/v1/acl/policy", "{'name':'p','spiffeidPattern':'^" + manager
        + "$','pathPattern':'^tenants/key-import/spike/system/transit/.*$','permissions':['super']}");
    for (String invalid : List.of(request.replace("if9ZXbRk09ALwtvKtfEU9A==", "AAAA"), request.replace(":2,", ":0,"),
        request.replace(":2,", ":-1,"),
        request.replace("1700000000", "1700000000000"), request.replaceAll("\\[.*]", "[]"), key(tenant, "transit/k"),
        key(tenant, "../k"))) {
      assertThat(admin.post(IMPORT, invalid).status()).as(invalid).isEqualTo(400);
    }
    for (List<String> actions : List.of(List.of("suspend", "resume"), List.of("seal", "unseal"))) {
      admin.tenant(actions.getFirst(), tenant);
      int status = pilot.post(IMPORT, request).status();
      admin.tenant(actions.getLast(), tenant);
      assertThat(status).isEqualTo(423);
    }
    pilot.tenant("close", tenant);
    for (String id : List.of(manager, TestCluster.SUPERUSER, TransitCaller.pilotId("other"),
        TransitCaller.pilotId(tenant + "/spike"))) {
      assertThat(new AuditCaller(cluster, id).post(IMPORT, request).status()).as(id).isEqualTo(401);
    }
    pilot.ok(IMPORT, request);
    assertThat(TransitCaller.pilot(cluster, cluster.follower(), tenant).call(200, "POST decrypt/k", DECRYPTION).body())
        .contains("aGk=");
  }

  @Test
  @Tag("slow")
  void importedKeyIsExposedToItsImporterUntilRotated(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-import");
    t.pilot.ok(MountEndpoints.PUT_MOUNT.target(), "{'path':'sops','type':'transit'}");
    t.vault(t.pilot, "POST transit/keys/k", "");
    t.logIn("pilot", "sam").ok(IMPORT, key("inc-import", "sops/k"));
    t.block("sam");
    String id = t.responder.open(t.login("sso:sam"));
    assertThat(t.responder.unresolved(id)).containsExactly("exposed transit-key inc-import/sops/keys/k");
    t.vault(t.pilot, "POST sops/keys/k/rotate", "");
    assertThat(t.responder.unresolved(id)).containsExactly("unknown transit-key inc-import/sops/keys/k");
  }
}
