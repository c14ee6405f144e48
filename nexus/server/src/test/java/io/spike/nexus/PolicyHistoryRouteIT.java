package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryAnswer.Change;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The policy history route and reads of older policy versions, through a follower. */
@ExtendWith(SharedCluster.class)
class PolicyHistoryRouteIT {

  private static final String PUT = "/v1/acl/policy";
  private static final String GET = PUT + "?action=get";
  private static final String DELETE = PUT + "?action=delete";
  private static final String HISTORY = "/v1/acl/history";
  private static final String SCOPED = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  /** Asserts success and returns the response's position. */
  private static String positionOf(Response response) {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response.header("X-Spike-Position");
  }

  private static String put(RawHttps client, String name, String path) throws Exception {
    return positionOf(
        client.post(PUT, "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^spiffe://spike.ist/history$\","
            + "\"pathPattern\":\"" + path + "\",\"permissions\":[\"read\"]}"));
  }

  private static PolicyHistoryAnswer history(RawHttps client, String name, long from) throws Exception {
    Response response = client.post(HISTORY, "{\"name\":\"" + name + "\",\"from\":" + from + "}");
    positionOf(response);
    return Codecs.of(PolicyHistoryAnswer.class).decode(response.body().getBytes(UTF_8));
  }

  private static List<String> describe(List<Change> changes) {
    return changes.stream().map(change -> change.version() + (change.deleted() ? " deleted " : " written ")
        + change.position() + " " + change.actor()).toList();
  }

  @Test
  void historyShowsAuthorsDeletionsAndOldVersions(TestCluster cluster) throws Exception {
    String admin = "spiffe://spike.ist/history/admin";
    positionOf(pilot.post(PUT, "{\"name\":\"history admin\",\"spiffeidPattern\":\"^" + admin
        + "$\",\"pathPattern\":\"^spike/system/acl$\",\"permissions\":[\"write\"]}"));
    RawHttps writer = cluster.client(cluster.leader(), admin);
    String first = put(pilot, "history", "^a9$");
    String second = put(writer, "history", "^b9$");
    String deleted = positionOf(pilot.post(DELETE, "{\"id\":\"history\"}"));
    PolicyHistoryAnswer response = history(pilot, "history", 0);
    assertThat(describe(response.changes())).containsExactly("2 deleted " + deleted + " " + TestCluster.SUPERUSER,
        "2 written " + second + " " + admin, "1 written " + first + " " + TestCluster.SUPERUSER);
    assertThat(response.changes()).extracting(Change::time).isSortedAccordingTo((a, b) -> b.compareTo(a));

    assertThat(pilot.post(GET, "{\"id\":\"history\"}").status()).isEqualTo(404);
    assertThat(pilot.post(GET, "{\"id\":\"history\",\"version\":3}").status()).isEqualTo(404);
    assertThat(pilot.post(GET, "{\"id\":\"history\",\"version\":2}", "X-Spike-As-Of: " + first).status())
        .isEqualTo(404);
    Response one = pilot.post(GET, "{\"id\":\"history\",\"version\":1}");
    assertThat(one.body()).contains("\"pathPattern\":\"^a9$\"", "\"version\":1");
    assertThat(one.body()).isEqualTo(pilot.post(GET, "{\"id\":\"history\"}", "X-Spike-As-Of: " + first).body());

    assertThat(writer.post(HISTORY, "{\"name\":\"history\"}").status()).as("write permission does not include read")
        .isEqualTo(401);
    positionOf(pilot.post(DELETE, "{\"id\":\"history admin\"}"));
  }

  @Test
  void longHistoryIsPaginated() throws Exception {
    List<Long> versions = new ArrayList<>();
    for (long version = Limits.MAX_POLICY_CHANGES + 1; version > 0; version--) {
      put(pilot, "long history", "^a9$");
      versions.add(version);
    }
    PolicyHistoryAnswer page = history(pilot, "long history", 0);
    assertThat(page.changes()).hasSize(Limits.MAX_POLICY_CHANGES);
    PolicyHistoryAnswer rest = history(pilot, "long history", page.next());
    assertThat(rest.next()).isZero();
    List<Change> all = new ArrayList<>(page.changes());
    all.addAll(rest.changes());
    assertThat(all).extracting(Change::version).isEqualTo(versions);
    positionOf(pilot.post(DELETE, "{\"id\":\"long history\"}"));
  }

  @Test
  void historyIsConfinedToTenant(TestCluster cluster) throws Exception {
    RawHttps own = cluster.client(cluster.follower(), SCOPED + "historic");
    RawHttps other = cluster.client(cluster.follower(), SCOPED + "historic-2");
    String written = put(own, "of a tenant", "^a9$");
    put(other, "of a tenant", "^b9$");
    assertThat(describe(history(own, "of a tenant", 0).changes()))
        .containsExactly("1 written " + written + " " + SCOPED + "historic");
    String from = ",\"from\":" + written.substring(written.indexOf('.') + 1) + "}";
    assertThat(other.post(HISTORY, "{\"name\":\"of a tenant\"" + from).status()).isEqualTo(404);
    assertThat(pilot.post(HISTORY, "{\"name\":\"of a tenant\"}").status()).isEqualTo(404);
    assertThat(cluster.client(0, SCOPED + "historic/role/auditor").post(HISTORY, "{\"name\":\"of a tenant\"}").status())
        .isEqualTo(401);
    assertThat(own.post(HISTORY, "{\"name\":\"\"}").status()).isEqualTo(400);
    assertThat(own.post(HISTORY, "{\"name\":\"of a tenant\",\"from\":-1}").status()).isEqualTo(400);
  }
}
