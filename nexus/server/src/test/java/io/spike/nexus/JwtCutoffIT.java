package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.IncidentItem;
import io.spike.api.endpoint.AuthEndpoints;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A revocation that also refuses the JWTs that were issued before it. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class JwtCutoffIT {

  private static final String REVOKE = AuthEndpoints.REVOKE_TOKENS.target();

  private static String jwt(IncidentTenant t, String subject, Duration age) throws Exception {
    return t.provider.sign(TestIssuer.claims(subject).issueTime(Date.from(Instant.now().minus(age))));
  }

  private static RawHttps.Response logIn(TestCluster cluster, IncidentTenant t, String jwt) throws Exception {
    return TestIssuer.login(cluster.tokenClient(cluster.running().getLast(), ""), t.name, "sso", "", jwt);
  }

  private static String revocation(IncidentTenant t, boolean refusesJwts) {
    return "{'tenant':'%s','issuer':'sso','subject':'POD','refuseEarlierJwts':%b}".formatted(t.name, refusesJwts);
  }

  @Test
  void onlyExplicitRevocationRefusesEarlierJwts(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "jwt-cutoff");
    t.put("shared/key");
    String leaked = jwt(t, "pod", Duration.ofDays(300));
    String recent = jwt(t, "pod", Duration.ZERO);
    t.pilot.ok(REVOKE, revocation(t, false));
    AuditCaller holder = t.logIn("sso", "", leaked);

    t.pilot.ok(REVOKE, revocation(t, true));
    assertThat(t.read(holder, "shared/key")).isEqualTo(401);
    assertThat(logIn(cluster, t, leaked).status()).isEqualTo(401);
    assertThat(logIn(cluster, t, recent).header("X-Spike-Message")).contains("get a new JWT");
    assertThat(logIn(cluster, t, t.provider.jwt("pod")).header("X-Spike-Message")).contains("'iat' is missing");
    assertThat(logIn(cluster, t, jwt(t, "other", Duration.ofDays(300))).status()).isEqualTo(200);

    t.pilot.ok(REVOKE, revocation(t, false));
    assertThat(logIn(cluster, t, leaked).status()).isEqualTo(401);
    assertThat(t.read(t.logIn("sso", "", jwt(t, "pod", Duration.ofSeconds(-2))), "shared/key")).isEqualTo(200);
  }

  @Test
  void identityWithoutJwtsIsRejected(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "jwt-cutoff-none");
    assertThat(t.pilot
        .post(REVOKE, "{'tenant':'jwt-cutoff-none','issuer':'approle','subject':'web','refuseEarlierJwts':true}")
        .status()).isEqualTo(400);
    assertThat(t.admin.post(REVOKE, "{'spiffeId':'spiffe://spike.ist/none','refuseEarlierJwts':true}").status())
        .isEqualTo(400);
  }

  @Test
  void revocationIsNoEvidenceWhileEarlierJwtLogsIn(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      String leaked = jwt(t, "pod", Duration.ofDays(1));
      String id = t.leak("shared/token", VaultCalls.text(VaultCalls.call(cluster.tokenClient(0, ""), 200, "POST",
          t.name + "/auth/sso/login", "{\"jwt\":\"" + leaked + "\"}"), "auth", "client_token"));
      String login = t.login("sso:pod");

      t.pilot.ok(REVOKE, revocation(t, false));
      assertThat(t.responder.item(id, "tokens", login).commands())
          .containsExactly("spike auth revoke-tokens " + login + " --refuse-earlier-jwts");

      t.block("pod");
      assertThat(t.responder.item(id, "tokens", login).state()).isEqualTo(IncidentItem.State.RESOLVED);
      new Responder(t.admin).unblock(t.name, "sso", "pod");
      assertThat(logIn(cluster, t, leaked).status()).isEqualTo(200);
      assertThat(t.responder.item(id, "tokens", login).state()).isEqualTo(IncidentItem.State.EXPOSED);

      t.pilot.ok(REVOKE, revocation(t, true));
      assertThat(logIn(cluster, t, leaked).status()).isEqualTo(401);
      assertThat(t.responder.item(id, "tokens", login).basis()).isEqualTo(IncidentItem.EVIDENCE);
    }
  }
}
