package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which JWT sets a person's groups, and which of its groups count. */
@ExtendWith(SharedCluster.class)
class GroupClaimsIT {

  private static RawHttps.Response putRole(PeopleFixture people, String fields) throws Exception {
    return people.admin.post(Routes.ISSUERS, people.issuer.definition("", people.name,
        "{'name':'default','spiffeId':'/tenant/" + people.name + "/people/{sub}'," + fields + "}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {600, -30})
  void olderJwtCannotRestoreGroup(int ageSeconds, TestCluster cluster) throws Exception {
    Duration age = Duration.ofSeconds(ageSeconds);
    PeopleFixture people = new PeopleFixture(cluster, "groups-older" + ageSeconds);
    people.grant("pay");
    AuditCaller ann = people.logIn("ann", age.plusSeconds(10), "web");
    String older = people.jwt("ann", age, "pay", "web");
    people.logIn("ann", age.minusSeconds(10), "web");

    assertThat(people.tryLogIn(older).status()).isEqualTo(401);
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(401);
  }

  @Test
  void changeOfRoleDoesNotAdmitOlderJwt(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-new-role");
    people.grant("web");
    people.logIn("ann", "web");
    assertThat(putRole(people, "'groupsClaim':'groups'").status()).isEqualTo(200);

    assertThat(people.get(people.logIn("ann", Duration.ofMinutes(2), "web"), "web/db").status()).isEqualTo(200);
    assertThat(people.tryLogIn(people.jwt("ann", Duration.ofMinutes(1), "pay", "web")).status()).isEqualTo(401);
  }

  @Test
  void filterAdmitsLoginWithManyGroups(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-filter");
    people.grant("pay", "web");
    String[] groups = Stream.concat(Stream.of("pay", "web"), IntStream.range(0, 600).mapToObj(i -> "g" + i))
        .toArray(String[]::new);
    assertThat(people.tryLogIn(people.jwt("ann", Duration.ZERO, groups)).header("X-Spike-Message"))
        .contains("--groups-filter");
    assertThat(putRole(people, "'groupsFilter':['p*']").header("X-Spike-Message")).contains("without groupsClaim");

    putRole(people, "'groupsClaim':'groups','boundClaims':{'groups':['g7']},'groupsFilter':['p*','g1']");
    AuditCaller ann = people.logIn("ann", groups);
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(200);
    assertThat(people.get(ann, "web/db").status()).isEqualTo(401);

    putRole(people, "'groupsClaim':'groups','boundClaims':{'groups':['g7']},'groupsFilter':['web']");
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(401);
    assertThat(people.get(people.logIn("ann", groups), "web/db").status()).isEqualTo(200);
  }
}
