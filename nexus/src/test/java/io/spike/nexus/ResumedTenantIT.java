package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import java.io.IOException;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SharedCluster.class)
class ResumedTenantIT {

  /** The follower usually learns of the second change only some milliseconds after its response. */
  @ParameterizedTest
  @CsvSource({"suspend, resume", "seal, unseal"})
  void followerServesTenantAsSoonAsItIsReopened(String close, String reopen, TestCluster cluster) throws IOException {
    RawHttps leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    RawHttps follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    String name = "reopened-" + close;
    String tenant = "{\"name\":\"" + name + "\"}";
    String path = "\"path\":\"tenants/" + name + "/db\"";
    assertThat(leader.post(Routes.SECRETS, "{" + path + ",\"values\":{\"k\":\"v\"}}").status()).isEqualTo(200);
    for (int i = 0; i < 5; i++) {
      assertThat(leader.post(Routes.TENANTS + "?action=" + close, tenant).status()).isEqualTo(200);
      assertThat(follower.post(Routes.SECRETS + "?action=get", "{" + path + "}").status()).isEqualTo(423);
      assertThat(leader.post(Routes.TENANTS + "?action=" + reopen, tenant).status()).isEqualTo(200);
      assertThat(follower.post(Routes.SECRETS + "?action=get", "{" + path + "}").status()).isEqualTo(200);
    }
  }
}
