package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the audit streams of nodes and Keepers tell of real requests. */
@ExtendWith(SharedCluster.class)
class AuditStreamIT {

  private static final String SUPERUSER = "spiffe://spike.ist/spike/pilot/role/superuser";
  private static final String CANARY = "canary-value-of-the-audit-stream";

  private static List<String> about(TestCluster cluster, String word) {
    return cluster.told.stream().filter(line -> line.contains(word)).toList();
  }

  /** Lines follow their answers. */
  private static List<String> awaited(TestCluster cluster, String word, int count) {
    TestCluster.await("lines about " + word, () -> about(cluster, word).size() >= count);
    return about(cluster, word);
  }

  @Test
  void a_write_and_a_read_are_told_with_caller_rule_and_resource_and_never_with_a_value(TestCluster cluster)
      throws Exception {
    RawHttps pilot = cluster.client(cluster.leader(), SUPERUSER);

    pilot.post("/v1/store/secrets", "{\"path\":\"audited/one\",\"values\":{\"v\":\"" + CANARY + "\"}}");
    pilot.post("/v1/store/secrets?action=get", "{\"path\":\"audited/one\"}");

    List<String> lines = awaited(cluster, "\"Resource\":\"audited/one\"", 2);
    assertThat(lines).hasSize(2).allMatch(line -> line.contains("\"UserID\":\"" + SUPERUSER + "\"")
        && line.contains("\"State\":\"audit-success\"") && line.contains("\"Status\":200")
        && line.matches(".*\"Rule\":\"[^\"]+\",\"Position\":\"[0-9]+\\.[0-9]+\".*"));
    assertThat(lines.getFirst()).contains("\"Action\":\"secret put\"", "\"Path\":\"/v1/store/secrets\"");
    assertThat(lines.getLast()).contains("\"Action\":\"secret get\"");
    assertThat(about(cluster, CANARY)).isEmpty();
  }

  @Test
  void what_is_done_with_a_policy_is_told_with_its_name(TestCluster cluster) throws Exception {
    cluster.client(cluster.leader(), SUPERUSER).post("/v1/acl/policy?action=get", "{\"id\":\"audited-policy\"}");

    assertThat(awaited(cluster, "\"Resource\":\"audited-policy\"", 1)).singleElement().asString()
        .contains("\"Action\":\"policy get\"", "\"Status\":404");
  }

  @Test
  void a_denial_is_told_with_its_reason(TestCluster cluster) throws Exception {
    RawHttps stranger = cluster.client(cluster.leader(), TestCluster.STRANGER + "/audited");

    stranger.post("/v1/store/secrets?action=get", "{\"path\":\"audited/denied\"}");

    assertThat(awaited(cluster, "audited/denied", 1)).singleElement().asString().contains("\"State\":\"audit-errored\"",
        "\"Err\":\"access_unauthorized: secret get denied for " + TestCluster.STRANGER + "/audited: ",
        "\"Status\":401", "\"Rule\":\"\"");
  }

  @Test
  void what_is_no_route_is_told_as_fallback_with_its_caller(TestCluster cluster) throws Exception {
    RawHttps stranger = cluster.client(cluster.leader(), TestCluster.STRANGER + "/lost");

    stranger.post("/audited/nowhere", "{}");

    assertThat(awaited(cluster, "/audited/nowhere", 1)).singleElement().asString().contains(
        "\"Action\":\"fallback\"",
        "\"UserID\":\"" + TestCluster.STRANGER + "/lost\"", "\"State\":\"audit-errored\"", "\"Status\":400");
  }

  @Test
  void keepers_tell_who_took_and_gave_shards(TestCluster cluster) {
    assertThat(awaited(cluster, "\"Component\":\"keeper\"", 1)).anyMatch(
        line -> line.contains("\"Action\":\"shard contribute\"") && line.contains("spiffe://spike.ist/spike/bootstrap"))
        .anyMatch(line -> line.contains("\"Action\":\"shard get\"") && line.contains("spiffe://spike.ist/spike/nexus"));
  }
}
