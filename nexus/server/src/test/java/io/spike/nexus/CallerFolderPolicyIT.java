package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.SimulateAnswer;
import io.spike.api.WhoCanAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class CallerFolderPolicyIT {

  @Test
  void requestsAndReportsAgreeOnOwnFolder(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "own-folder");
    String ids = "^" + people.id("") + "(?P<me>[^/]+)$";
    String policy = PeopleFixture.policy("own", ids, "^{{me}}/.*$", "read");
    assertThat(new AuditCaller(cluster, AuditCaller.SCOPED + "own-folder/web").post(Routes.POLICIES, policy)
        .header("X-Spike-Message")).contains("outside");
    people.pilot.ok(Routes.POLICIES, policy);
    people.grant("web");
    String id = people.id("pay");
    AuditCaller caller = people.logIn("pay", "web");
    assertThat(people.get(caller, "web/db").status()).isEqualTo(200);
    caller.read(people.path("pay/db"));

    people.logIn("pay");
    people.assertAccess(caller, id, "pay/db", true);
    people.assertAccess(caller, id, "web/db", false);
    assertThat(people.whoCan("web/db").patterns()).extracting(WhoCanAnswer.Admitting::condition).contains("me=web");
    assertThat(people.simulateWithout("own").effects()).extracting(SimulateAnswer.Effect::path)
        .containsExactly(people.path("pay/db"));

    people.deleteIssuer();
    assertThat(people.rotationDebt(id)).contains(people.path("pay/db"));
    assertThat(people.whoCan("pay/db").identities()).extracting(WhoCanAnswer.Able::actor).doesNotContain(id);
  }
}
