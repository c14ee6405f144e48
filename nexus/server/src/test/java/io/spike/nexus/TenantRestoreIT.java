package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.TenantRestoreAnswer;
import io.spike.api.TenantRestoreAnswer.Becomes;
import io.spike.api.TenantRestoreAnswer.Change;
import io.spike.api.wire.TenantRestoreCodecs;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Point-in-time restore of a tenant's secrets, through a follower. */
@ExtendWith(SharedCluster.class)
class TenantRestoreIT {

  private static final String RESTORE = "/v1/tenants/restore";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String SCOPED = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  /** Returns the position of the write. */
  private String put(String path, String value) throws Exception {
    Response response = pilot.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}");
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response.header("X-Spike-Position");
  }

  private void change(String action, String path) throws Exception {
    assertThat(pilot.post(SECRETS + "?action=" + action, "{\"path\":\"" + path + "\"}").status()).isEqualTo(200);
  }

  private String get(String path) throws Exception {
    return pilot.post(SECRETS + "?action=get", "{\"path\":\"" + path + "\"}").body();
  }

  private static String request(String path, String to, String extraFields) {
    return "{\"path\":\"" + path + "\",\"to\":\"" + to + "\"" + extraFields + "}";
  }

  private static TenantRestoreAnswer restore(RawHttps client, String request) throws Exception {
    Response response = client.post(RESTORE, request);
    assertThat(response.status()).as(response.body() + response.header("X-Spike-Message")).isEqualTo(200);
    return TenantRestoreCodecs.ANSWER.decode(response.body().getBytes(UTF_8));
  }

  @Test
  void pointInTimeRestoreWritesNewVersionsAndReportsDestroyedOnes() throws Exception {
    put("tenants/back/changed", "1");
    put("tenants/back/deleted", "1");
    put("tenants/back/destroyed", "1");
    String then = put("tenants/back/same", "1");
    put("tenants/back/changed", "2");
    put("tenants/back/new", "1");
    put("tenants/back/new", "2");
    change("delete", "tenants/back/deleted");
    change("destroy", "tenants/back/destroyed");
    put("tenants/back-not/new", "1");

    TenantRestoreAnswer preview = restore(pilot, request("tenants/back/", then, ",\"dryRun\":true"));
    assertThat(preview.changes()).extracting(Change::path, Change::now, Change::then, Change::becomes).containsExactly(
        tuple("tenants/back/changed", 2L, 1L, Becomes.WRITE),
        tuple("tenants/back/deleted", 0L, 1L, Becomes.WRITE),
        tuple("tenants/back/destroyed", 0L, 1L, Becomes.LOST),
        tuple("tenants/back/new", 2L, 0L, Becomes.DELETE));
    assertThat(preview.changes().get(2).why()).startsWith("its values were destroyed at 20");
    assertThat(get("tenants/back/changed")).contains("\"v\":\"2\"");

    TenantRestoreAnswer done = restore(pilot, request("tenants/back/", then, ",\"seen\":\"" + preview.seen() + "\""));
    assertThat(done.changes()).extracting(Change::written).containsExactly(3L, 2L, 0L, 0L);
    assertThat(get("tenants/back/changed")).contains("\"v\":\"1\"");
    assertThat(get("tenants/back/deleted")).contains("\"v\":\"1\"");
    assertThat(get("tenants/back/new")).contains("api_not_found");
    assertThat(get("tenants/back-not/new")).contains("\"v\":\"1\"");
    assertThat(restore(pilot, request("tenants/back/", then, "")).changes())
        .as("a second restore has nothing left to do")
        .extracting(Change::becomes).containsExactly(Becomes.LOST);
    change("undelete", "tenants/back/new");
    assertThat(get("tenants/back/new")).contains("\"v\":\"2\"");
  }

  @Test
  void restoreKeepsWritesMadeAfterDryRun() throws Exception {
    String then = put("tenants/meanwhile/a", "1");
    put("tenants/meanwhile/a", "2");
    put("tenants/meanwhile/b", "1");
    TenantRestoreAnswer preview = restore(pilot, request("tenants/meanwhile/", then, ",\"dryRun\":true"));
    put("tenants/meanwhile/a", "3");
    List<Change> done = restore(pilot, request("tenants/meanwhile/", then, ",\"seen\":\"" + preview.seen() + "\""))
        .changes();
    assertThat(done).extracting(Change::becomes).containsExactly(Becomes.CONFLICT, Becomes.DELETE);
    assertThat(get("tenants/meanwhile/a")).contains("\"v\":\"3\"");
  }

  @Test
  void restoreRequiresPermissionOnWholePath(TestCluster cluster) throws Exception {
    String then = put("tenants/own/team/a", "1");
    put("tenants/own/team/a", "2");
    put("tenants/own/other/a", "1");
    RawHttps team = cluster.client(cluster.leader(), SCOPED + "own/team");
    assertThat(team.post(RESTORE, request("tenants/own/", then, "")).status()).isEqualTo(401);
    assertThat(team.post(RESTORE, request("tenants/own/other/a", then, "")).status()).isEqualTo(401);
    assertThat(
        cluster.client(0, SCOPED + "own/role/auditor").post(RESTORE, request("tenants/own/", then, "")).status())
        .isEqualTo(401);
    assertThat(restore(team, request("tenants/own/team/a", then, "")).changes()).extracting(Change::written)
        .containsExactly(3L);

    assertThat(pilot.post("/v1/tenants?action=close", "{\"name\":\"own\"}").status()).isEqualTo(200);
    assertThat(pilot.post(RESTORE, request("tenants/own/", then, "")).status()).isEqualTo(401);
    assertThat(restore(cluster.client(0, SCOPED + "own"), request("tenants/own/", then, "")).changes())
        .extracting(Change::path).containsExactly("tenants/own/other/a");
    Response wrong = pilot.post(RESTORE, request("tenants/", then, ""));
    assertThat(wrong.status()).isEqualTo(400);
    assertThat(team.post(RESTORE, request("tenants/own/team/", "yesterday", "")).header("X-Spike-Message"))
        .startsWith("to: position 'yesterday'");
  }
}
