package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The audit stream lines that nodes and Keepers emit for real requests. */
@ExtendWith(SharedCluster.class)
class AuditStreamIT {

  private static final String SUPERUSER = "spiffe://spike.ist/spike/pilot/role/superuser";
  private static final String CANARY = "canary-value-of-the-audit-stream";

  private static List<String> linesContaining(TestCluster cluster, String word) {
    return cluster.auditLines.stream().filter(line -> line.contains(word)).toList();
  }

  /** A line is emitted after its response is sent. */
  private static List<String> awaitLines(TestCluster cluster, String word, int count) {
    TestCluster.await("lines about " + word, () -> linesContaining(cluster, word).size() >= count);
    return linesContaining(cluster, word);
  }

  @Test
  void writeAndReadAreLoggedWithoutValues(TestCluster cluster)
      throws Exception {
    RawHttps pilot = cluster.client(cluster.leader(), SUPERUSER);

    pilot.post("/v1/store/secrets", "{\"path\":\"audited/one\",\"values\":{\"v\":\"" + CANARY + "\"}}");
    pilot.post("/v1/store/secrets?action=get", "{\"path\":\"audited/one\"}");

    List<String> lines = awaitLines(cluster, "\"Resource\":\"audited/one\"", 2);
    assertThat(lines).hasSize(2).allMatch(line -> line.contains("\"UserID\":\"" + SUPERUSER + "\"")
        && line.contains("\"State\":\"audit-success\"") && line.contains("\"Status\":200")
        && line.matches(".*\"Rule\":\"[^\"]+\",\"Position\":\"[0-9]+\\.[0-9]+\".*"));
    assertThat(lines.getFirst()).contains("\"Action\":\"secret put\"", "\"Path\":\"/v1/store/secrets\"");
    assertThat(lines.getLast()).contains("\"Action\":\"secret get\"");
    assertThat(linesContaining(cluster, CANARY)).isEmpty();
  }

  @Test
  void policyRequestIsLoggedWithPolicyName(TestCluster cluster) throws Exception {
    cluster.client(cluster.leader(), SUPERUSER).post("/v1/acl/policy?action=get", "{\"id\":\"audited-policy\"}");

    assertThat(awaitLines(cluster, "\"Resource\":\"audited-policy\"", 1)).singleElement().asString()
        .contains("\"Action\":\"policy get\"", "\"Status\":404");
  }

  @Test
  void denialIsLoggedWithReason(TestCluster cluster) throws Exception {
    RawHttps outsider = cluster.client(cluster.leader(), TestCluster.OUTSIDER + "/audited");

    outsider.post("/v1/store/secrets?action=get", "{\"path\":\"audited/denied\"}");

    assertThat(awaitLines(cluster, "audited/denied", 1)).singleElement().asString().contains(
        "\"State\":\"audit-errored\"",
        "\"Err\":\"access_unauthorized: secret get denied for " + TestCluster.OUTSIDER + "/audited: ",
        "\"Status\":401", "\"Rule\":\"\"");
  }

  @Test
  void requestToUnknownRouteIsLoggedWithFallbackAction(TestCluster cluster) throws Exception {
    RawHttps outsider = cluster.client(cluster.leader(), TestCluster.OUTSIDER + "/lost");

    outsider.post("/audited/nowhere", "{}");

    assertThat(awaitLines(cluster, "/audited/nowhere", 1)).singleElement().asString().contains(
        "\"Action\":\"fallback\"",
        "\"UserID\":\"" + TestCluster.OUTSIDER + "/lost\"", "\"State\":\"audit-errored\"", "\"Status\":400");
  }

  @Test
  void keepersLogStoringAndFetchingOfKeyShards(TestCluster cluster) {
    assertThat(awaitLines(cluster, "\"Component\":\"keeper\"", 1)).anyMatch(
        line -> line.contains("\"Action\":\"shard contribute\"") && line.contains("spiffe://spike.ist/spike/bootstrap"))
        .anyMatch(line -> line.contains("\"Action\":\"shard get\"") && line.contains("spiffe://spike.ist/spike/nexus"));
  }
}
