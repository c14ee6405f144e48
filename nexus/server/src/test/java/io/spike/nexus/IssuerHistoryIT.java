package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class IssuerHistoryIT {

  @Test
  void diffAndAsOfShowWhoWasMadeSuperuser(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "issuer-history");
    String before = people.admin.put(people.path("marker"), "{'a':'1'}");
    String granted = people.admin.ok(Routes.ISSUERS, people.issuer.definition("", people.name,
        "{'name':'admin','spiffeId':'/spike/pilot/role/superuser/{sub}','boundClaims':{'groups':['sre']}}"))
        .header("X-Spike-Position");
    people.deleteIssuer();

    String range = "{'from':'" + before + "','to':'" + granted + "'}";
    assertThat(people.admin.ok(AuditEndpoints.AUDIT_DIFF.target(), range).body()).contains("role default is",
        "role admin is /spike/pilot/role/superuser/{sub} if groups=sre");
    assertThat(people.pilot.ok(AuditEndpoints.AUDIT_DIFF.target(), range).body()).doesNotContain("groups=sre");
    assertThat(people.admin.client()
        .post(AuthEndpoints.GET_ISSUER.target(), "{\"name\":\"issuer-history\"}", Headers.AS_OF + ": " + granted)
        .body()).contains("\"sre\"");
  }
}
