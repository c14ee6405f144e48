package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.endpoint.SecretEndpoints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class MetadataPermissionIT {

  @Test
  void showsKeyNamesButNoValues(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "metadata-only");
    String path = people.path("pay/db");
    String body = "{'path':'" + path + "'}";
    people.admin.put(path, "{'password':'hunter2'}");
    people.grant("pay");
    AuditCaller ann = people.logIn("ann", "pay");
    ann.read(path);

    people.pilot.ok(Routes.POLICIES, PeopleFixture.policy("pay", "group:metadata-only:pay", "^pay/.*$", "metadata"));
    people.assertAccess(ann, people.id("ann"), "pay/db", false);
    assertThat(ann.ok(SecretEndpoints.SECRET_DETAILS.target(), body).body()).contains("password")
        .doesNotContain("hunter2");
    assertThat(ann.client().get("/v1/secret/subkeys/" + path).body()).contains("password").doesNotContain("hunter2");
    assertThat(ann.client().get("/v1/secret/metadata/" + people.path("?list=true")).body()).contains("pay/")
        .doesNotContain("web/");
    assertThat(ann.client().get("/v1/secret/data/" + path).status()).isEqualTo(403);
    assertThat(ann.post(Routes.SECRETS_JSON_READ, body).status()).isEqualTo(401);
    assertThat(ann.post(Routes.SECRETS_TYPED_READ, body).status()).isEqualTo(401);
  }
}
