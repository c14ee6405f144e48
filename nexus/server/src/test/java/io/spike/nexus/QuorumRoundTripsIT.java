package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.tokenHeader;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Counts how often each kind of request makes a follower catch up with the quorum. */
@ExtendWith(SharedCluster.class)
class QuorumRoundTripsIT {

  private static final String METRIC = "spike_request_quorum_rounds_total ";
  private static final String DATA = "{\"data\":{\"v\":\"1\"}}";
  private static final String MERGE_PATCH = "Content-Type: application/merge-patch+json";

  private final RawHttps follower;
  private final URI metrics;

  QuorumRoundTripsIT(TestCluster cluster) {
    int node = cluster.follower();
    follower = cluster.client(node, TestCluster.SUPERUSER);
    metrics = URI.create("http://127.0.0.1:" + cluster.node(node).healthPort().orElseThrow() + "/metrics");
  }

  private long rounds() throws IOException {
    try (InputStream in = metrics.toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8).lines().filter(line -> line.startsWith(METRIC))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(METRIC.length()))).findFirst().orElseThrow();
    }
  }

  private void assertRounds(int expected, int status, String method, String path, String body, String... headers)
      throws IOException {
    long before = rounds();
    call(follower, status, method, path, body, headers);
    assertThat(rounds() - before).as("%s %s %s", method, path, body).isEqualTo(expected);
  }

  private String login() throws Exception {
    return tokenHeader(call(follower, 200, "POST", "auth/cert/login", ""));
  }

  @Test
  void successfulPutNeedsNoQuorumRoundTripBesidesCommit() throws Exception {
    String token = login();
    assertRounds(0, 200, "POST", "secret/data/rounds/put", DATA);
    assertRounds(0, 200, "POST", "secret/data/rounds/put", DATA, token);
    assertRounds(0, 200, "POST", "secret/data/rounds/put", "{\"data\":{},\"options\":{\"cas\":2}}", token);
    assertRounds(0, 200, "POST", "store/secrets", "{\"path\":\"rounds/put\",\"values\":{}}");
    assertRounds(0, 200, "POST", "secrets/write", "{\"path\":\"rounds/put\",\"values\":{}}", token);
    assertRounds(1, 400, "POST", "secret/data/rounds/put", "{\"data\":{},\"options\":{\"cas\":1}}", token);
  }

  @Test
  void readsPatchesAndDeletesNeedOneReadIndexRoundTrip() throws Exception {
    String token = login();
    call(follower, 200, "POST", "secret/data/rounds/other", DATA);
    assertRounds(1, 200, "GET", "secret/data/rounds/other", "", token);
    assertRounds(1, 200, "LIST", "secret/metadata/rounds", "", token);
    assertRounds(1, 200, "PATCH", "secret/data/rounds/other", DATA, token, MERGE_PATCH);
    assertRounds(1, 204, "PATCH", "secret/metadata/rounds/other", "{\"cas_required\":false}", token, MERGE_PATCH);
    assertRounds(1, 204, "DELETE", "secret/data/rounds/other", "", token);
    assertRounds(1, 204, "POST", "secret/undelete/rounds/other", "{\"versions\":[2]}", token);
    assertRounds(1, 204, "POST", "secret/destroy/rounds/other", "{\"versions\":[1]}", token);
    assertRounds(1, 204, "DELETE", "secret/metadata/rounds/other", "", token);
    assertRounds(1, 404, "GET", "secret/data/rounds/other", "", token);
  }

  @Test
  void mountAliasRequestsNeedOneReadIndexRoundTrip() throws Exception {
    String token = login();
    assertRounds(1, 200, "POST", "rounds/secret/data/apps/db", DATA, token);
    assertRounds(1, 200, "POST", "secrets/mounts", "{\"tenant\":\"rounds\",\"path\":\"kv\",\"folder\":\"apps\"}",
        token);
    assertRounds(1, 200, "GET", "rounds/kv/data/db", "", token);
    assertRounds(1, 200, "POST", "rounds/kv/data/db", DATA, token);
    assertRounds(1, 200, "PATCH", "rounds/kv/data/db", DATA, token, MERGE_PATCH);
  }

  @Test
  void tokenRequestsNeedOneReadIndexRoundTrip() throws Exception {
    String token = login();
    assertRounds(1, 200, "POST", "auth/cert/login", "");
    assertRounds(1, 200, "GET", "auth/token/lookup-self", "", token);
    assertRounds(1, 200, "POST", "auth/token/create", "", token);
    assertRounds(1, 200, "POST", "auth/token/renew-self", "", token);
    assertRounds(1, 204, "POST", "auth/token/revoke-self", "", token);
    assertRounds(1, 403, "POST", "secret/data/rounds/revoked", DATA, token);
  }
}
