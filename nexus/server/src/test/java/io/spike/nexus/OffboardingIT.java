package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.endpoint.AuthEndpoints;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class OffboardingIT {

  private static final String BLOCK = AuthEndpoints.BLOCK_LOGIN.target();
  private static final String UNBLOCK = AuthEndpoints.UNBLOCK_LOGIN.target();

  @Test
  void blockEndsAllTokensAndCreatesDebt(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "leaver");
    people.grant("pay");
    AuditCaller ann = people.logIn("Ann", "pay");
    AuditCaller bob = people.logIn("bob", "pay");
    String batchChild = VaultCalls.text(ann.ok("/v1/auth/token/create", "{'type':'batch'}"), "auth", "client_token");
    ann.read(people.path("pay/db"));
    String login = "{'issuer':'leaver','subject':'ann'}";
    assertThat(people.pilot.post(BLOCK, login).status()).isEqualTo(401);
    assertThat(people.admin.post(UNBLOCK, login).status()).isEqualTo(404);

    people.admin.ok(BLOCK, login);
    assertThat(new AuditCaller(cluster, cluster.tokenClient(cluster.follower(), batchChild))
        .post(Routes.SECRETS, "{'path':'" + people.path("pay/db") + "','values':{'a':'1'}}").status()).isEqualTo(401);
    people.assertAccess(ann, people.id("ann"), "pay/db", false);
    assertThat(people.get(bob, "pay/db").status()).isEqualTo(200);
    assertThat(people.pilot.uses("{'login':'leaver:ANN'}").uses()).extracting(SecretUse::actor)
        .containsExactly(people.id("ann"));

    people.trust("");
    assertThat(people.tryLogIn(people.jwt("ANN", Duration.ZERO, "pay")).header("X-Spike-Message")).contains("blocked");

    people.admin.ok(UNBLOCK, login);
    people.assertAccess(people.logIn("ann", "pay"), people.id("ann"), "pay/db", true);
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(401);
  }

  @Test
  void laterReadUnderSharedIdDoesNotHideDebt(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "leaver-shared");
    String id = AuditCaller.SCOPED + people.name;
    people.admin.ok(Routes.ISSUERS, people.issuer.definition(people.name, people.name,
        "{'name':'default','boundClaims':{'groups':['leads']},'spiffeId':'" + id + "'}"));
    assertThat(people.get(people.logIn("ann", "leads"), "pay/db").status()).isEqualTo(200);
    AuditCaller bob = people.logIn("bob", "leads");
    assertThat(people.get(bob, "web/db").status()).isEqualTo(200);
    bob.read(people.path("pay/db"));

    String login = "{'tenant':'leaver-shared','issuer':'leaver-shared','subject':'ann'}";
    bob.ok(BLOCK, login);
    assertThat(people.rotationDebt(id)).containsExactly(people.path("pay/db"));
    people.pilot.read(people.path("pay/db"));
    assertThat(people.rotationDebt(id)).as("after a read with an SVID").containsExactly(people.path("pay/db"));
    assertThat(bob.post(UNBLOCK, login).header("X-Spike-Message")).contains("only a superuser");
  }
}
