package io.spike.nexus;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The exact bytes of SPIKE's secret routes, through a follower so that every write is forwarded. */
@ExtendWith(SharedCluster.class)
@Tag("core")
class SecretRoutesIT {

  private static final String PUT = "/v1/store/secrets";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String DELETE = "/v1/store/secrets?action=delete";
  private static final String UNDELETE = "/v1/store/secrets?action=undelete";
  private static final String LIST = "/v1/store/secrets?action=list";
  private static final String METADATA = "/v1/store/secrets/metadata?action=get";
  private static final String TIME = "\"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z\"";

  private RawHttps follower;
  private RawHttps leader;

  @BeforeEach
  void clients(TestCluster cluster) {
    follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    leader = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
  }

  private static void assertResponse(Response response, int status, String body) {
    assertThat(response.body()).isEqualTo(body);
    assertThat(response.status()).isEqualTo(status);
  }

  private void put(String path, String value) throws Exception {
    assertResponse(follower.post(PUT, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}"), 200, "{}");
  }

  private Response get(String path, long version) throws Exception {
    return follower.post(GET, "{\"path\":\"" + path + "\",\"version\":" + version + "}");
  }

  @Test
  void putThroughFollowerIsImmediatelyReadable() throws Exception {
    assertResponse(follower.post(PUT, "{\"path\":\"a/b\",\"values\":{\"k\":\"v<\",\"j\":\"\"}}"), 200, "{}");

    assertResponse(leader.post(GET, "{\"path\":\"a/b\",\"version\":0}"), 200,
        "{\"data\":{\"j\":\"\",\"k\":\"v\\u003c\"}}");
    assertResponse(follower.post(GET, "{\"PATH\":\"a/b\",\"more\":1}"), 200,
        "{\"data\":{\"j\":\"\",\"k\":\"v\\u003c\"}}");
  }

  @Test
  void responsesCarryNoCacheRequestIdPositionAndLeaderHeaders(TestCluster cluster) throws Exception {
    int node = cluster.follower();
    Response response = follower.post(PUT, "{\"path\":\"headers\",\"values\":{}}", "X-Spike-Request-Id: my id/1");

    assertThat(response.header("Content-Type")).isEqualTo("application/json");
    assertThat(response.header("Cache-Control")).isEqualTo("no-store, no-cache, must-revalidate, private");
    assertThat(response.header("Pragma")).isEqualTo("no-cache");
    assertThat(response.header("Expires")).isEqualTo("0");
    assertThat(response.header("X-Spike-Request-Id")).isEqualTo("my id/1");
    assertThat(response.header("X-Spike-Position")).matches("1\\.[0-9]+");
    assertThat(response.header("X-Spike-Node")).isEqualTo("nexus-" + (node + 1));
    assertThat(response.header("X-Spike-Leader")).isEqualTo("https://127.0.0.1:" + cluster.port(cluster.leader()));
    assertThat(response.headers()).doesNotContainKey("server");
  }

  @Test
  void omittedValuesReadBackAsNullAndEmptyMapAsEmpty() throws Exception {
    assertResponse(follower.post(PUT, "{\"path\":\"empty\"}"), 200, "{}");
    assertResponse(get("empty", 0), 200, "{\"data\":null}");
    assertResponse(follower.post(PUT, "{\"path\":\"empty\",\"values\":{}}"), 200, "{}");
    assertResponse(get("empty", 0), 200, "{\"data\":{}}");
  }

  @Test
  void versionsIncrementAndAreReadableByNumber() throws Exception {
    put("versions", "one");
    put("versions", "two");

    assertResponse(get("versions", 1), 200, "{\"data\":{\"v\":\"one\"}}");
    assertResponse(get("versions", 2), 200, "{\"data\":{\"v\":\"two\"}}");
    assertResponse(get("versions", 0), 200, "{\"data\":{\"v\":\"two\"}}");
  }

  @Test
  void unknownPathsAndVersionsReturn404() throws Exception {
    put("known", "x");

    assertResponse(get("unknown", 0), 404, "{\"data\":null,\"err\":\"api_not_found\"}");
    assertResponse(get("known", 2), 404, "{\"data\":null,\"err\":\"api_not_found\"}");
    assertResponse(get("known", -1), 404, "{\"data\":null,\"err\":\"api_not_found\"}");
    assertResponse(follower.post(DELETE, "{\"path\":\"unknown\",\"versions\":[]}"), 404, "{\"err\":\"api_not_found\"}");
    assertResponse(follower.post(UNDELETE, "{\"path\":\"unknown\",\"versions\":[1]}"), 404,
        "{\"err\":\"api_not_found\"}");
    assertResponse(follower.post(METADATA, "{\"path\":\"unknown\"}"), 404,
        "{\"metadata\":{\"currentVersion\":0,\"oldestVersion\":0,\"createdTime\":\"0001-01-01T00:00:00Z\","
            + "\"updatedTime\":\"0001-01-01T00:00:00Z\",\"maxVersions\":0},\"err\":\"api_not_found\"}");
  }

  @Test
  void deleteHidesVersionAndUndeleteRestoresIt() throws Exception {
    put("hidden", "one");
    put("hidden", "two");

    assertResponse(follower.post(DELETE, "{\"path\":\"hidden\",\"versions\":[0,99]}"), 200, "{}");
    assertResponse(get("hidden", 2), 404, "{\"data\":null,\"err\":\"api_not_found\"}");
    assertResponse(get("hidden", 0), 200, "{\"data\":{\"v\":\"one\"}}");
    assertResponse(follower.post(UNDELETE, "{\"path\":\"hidden\",\"versions\":[1]}"), 404,
        "{\"err\":\"api_not_found\"}");
    assertResponse(follower.post(UNDELETE, "{\"path\":\"hidden\",\"versions\":[2]}"), 200, "{}");
    assertResponse(get("hidden", 0), 200, "{\"data\":{\"v\":\"two\"}}");
  }

  @Test
  void listIsByteSortedAndIncludesDeletedSecrets() throws Exception {
    put("list/b", "x");
    put("list/B", "x");
    put("list/a", "x");
    follower.post(DELETE, "{\"path\":\"list/a\"}");

    assertThat(follower.post(LIST, "{}").body()).contains("\"list/B\",\"list/a\",\"list/b\"")
        .startsWith("{\"keys\":[").endsWith("]}");
  }

  @Test
  void metadataListsAllVersionsUnlessRequestedVersionIsDeleted() throws Exception {
    put("meta", "one");
    put("meta", "two");
    follower.post(DELETE, "{\"path\":\"meta\",\"versions\":[1]}");

    Response response = follower.post(METADATA, "{\"path\":\"meta\",\"version\":2}");
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body().replaceAll(TIME, "T")).isEqualTo(
        "{\"versions\":{\"1\":{\"createdTime\":T,\"version\":1,\"deletedTime\":T},"
            + "\"2\":{\"createdTime\":T,\"version\":2,\"deletedTime\":null}},"
            + "\"metadata\":{\"currentVersion\":2,\"oldestVersion\":2,\"createdTime\":T,\"updatedTime\":T,"
            + "\"maxVersions\":10}}");
    assertThat(follower.post(METADATA, "{\"path\":\"meta\",\"version\":1}").status()).isEqualTo(404);
  }

  @Test
  void malformedJsonReturns400() throws Exception {
    for (String body : new String[]{"", "{", "[]", "{\"path\":1}", "{} x"}) {
      assertResponse(follower.post(PUT, body), 400, "{\"err\":\"api_bad_request\"}");
      assertResponse(follower.post(GET, body), 400, "{\"data\":null,\"err\":\"api_bad_request\"}");
    }
    assertResponse(follower.post(LIST, ""), 400, "{\"keys\":null,\"err\":\"api_bad_request\"}");
    assertResponse(follower.post(GET, "{\"path\":\"a\",\"version\":1.0}"), 400,
        "{\"data\":null,\"err\":\"api_bad_request\"}");
  }

  @Test
  void invalidFieldIsNamedInError() throws Exception {
    Response path = follower.post(PUT, "{\"path\":\"a\\tb\",\"values\":{}}");
    assertResponse(path, 400, "{\"err\":\"api_bad_request\"}");
    assertThat(path.header("X-Spike-Message")).startsWith("path ");

    Response name = follower.post(PUT, "{\"path\":\"a\",\"values\":{\"k\\tk\":\"\"}}");
    assertResponse(name, 400, "{\"err\":\"api_bad_request\"}");
    assertThat(name.header("X-Spike-Message")).startsWith("key name ");

    Response id = follower.post(PUT, "{\"path\":\"a\"}", "X-Spike-Request-Id: " + "i".repeat(129));
    assertResponse(id, 400, "{\"err\":\"api_bad_request\"}");
    assertThat(id.header("X-Spike-Message")).startsWith("request ID ");
  }

  @Test
  void oversizedRequestErrorNamesLimit() throws Exception {
    Response value = follower.post(PUT, "{\"path\":\"big\",\"values\":{\"k\":\"" + "v".repeat(1 << 20) + "\"}}");
    assertResponse(value, 400, "{\"err\":\"api_bad_request\"}");
    assertThat(value.header("X-Spike-Message")).contains("1048576");

    Response body = follower.post(PUT, "{\"path\":\"big\",\"x\":\"" + "v".repeat(2 << 20) + "\"}");
    assertResponse(body, 400, "{\"err\":\"api_bad_request\"}");
    assertThat(body.header("X-Spike-Message")).contains("2097152");

    assertThat(get("big", 0).status()).isEqualTo(404);
  }

  @Test
  void valueAtSizeLimitIsStored() throws Exception {
    String value = "v".repeat((1 << 20) - 8);
    put("at-the-limit", value);
    assertResponse(get("at-the-limit", 0), 200, "{\"data\":{\"v\":\"" + value + "\"}}");
  }

  @Test
  void unknownRoutesActionsAndMethodsReturn400() throws Exception {
    String bad = "{\"err\":\"api_bad_request\"}";
    assertResponse(follower.post("/v1/store/secret", "{}"), 400, bad);
    assertResponse(follower.post("/v1/store/secrets/", "{}"), 400, bad);
    assertResponse(follower.post("/v1/store/secrets?action=GET", "{}"), 400, bad);
    assertResponse(follower.post("/v1/store/secrets?action=", "{}"), 400, bad);
    assertResponse(follower.post("/health", "{}"), 400, bad);
    assertResponse(follower.get("/v1/store/secrets"), 400, bad);
    assertResponse(follower.post(GET + "&action=list", "{\"path\":\"nothing/here\"}"), 404,
        "{\"data\":null,\"err\":\"api_not_found\"}");
  }

  @Test
  void unknownRouteErrorNamesMethodPathAndAction() throws Exception {
    assertThat(message(follower.post("/v1/store/secret", "{}"))).isEqualTo("unknown route POST /v1/store/secret");
    assertThat(follower.post("/v1/store/secret", "{}").header("X-Spike-Cause")).isEqualTo("unknown-route");
    assertThat(message(follower.post("/v1/store/secrets?action=bogus", "{}")))
        .isEqualTo("unknown route POST /v1/store/secrets?action=bogus");
    assertThat(message(follower.get("/v1/store/secrets?action=get")))
        .isEqualTo("GET /v1/store/secrets?action=get is not a known route: the method must be POST");
  }

  @Test
  void unknownRouteErrorIsTruncatedAndPrintable() throws Exception {
    String message = message(follower.post("/" + "x".repeat(2000) + "?action=a%0d%0ab%c3%a9" + "y".repeat(2000), "{}"));

    assertThat(message).startsWith("unknown route POST /xxx").contains("?action=a??b?yyy").hasSizeLessThan(300)
        .matches("[ -~]+");
  }

  private static String message(Response response) {
    assertResponse(response, 400, "{\"err\":\"api_bad_request\"}");
    return response.header("X-Spike-Message");
  }

  @Test
  void chunkedBodyIsAccepted() throws Exception {
    byte[] response = follower.raw(("POST " + GET + " HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n"
        + "Connection: close\r\n\r\n5\r\n{\"pat\r\nd\r\nh\":\"nowhere\"}\r\n0\r\n\r\n").getBytes(US_ASCII));
    assertThat(new String(response, US_ASCII)).startsWith("HTTP/1.1 404 ")
        .endsWith("\r\n\r\n{\"data\":null,\"err\":\"api_not_found\"}");
  }

  @Test
  void retryThroughAnotherNodeTakesEffectOnce() throws Exception {
    String body = "{\"path\":\"once\",\"values\":{\"v\":\"one\"}}";
    Response first = follower.post(PUT, body, "X-Spike-Request-Id: once-1");
    Response again = leader.post(PUT, body, "X-Spike-Request-Id: once-1");

    assertResponse(first, 200, "{}");
    assertResponse(again, 200, "{}");
    assertThat(again.header("X-Spike-Position")).isEqualTo(first.header("X-Spike-Position"));
    assertThat(get("once", 2).status()).isEqualTo(404);
  }

  @Test
  void reusedRequestIdReturns409() throws Exception {
    follower.post(PUT, "{\"path\":\"reused\",\"values\":{\"v\":\"one\"}}", "X-Spike-Request-Id: reused-1");
    Response other = leader.post(PUT, "{\"path\":\"reused\",\"values\":{\"v\":\"two\"}}",
        "X-Spike-Request-Id: reused-1");

    assertResponse(other, 409, "{\"err\":\"entity_exists\"}");
    assertResponse(get("reused", 0), 200, "{\"data\":{\"v\":\"one\"}}");
  }

  @Test
  void firstWriteCreatesTenant() throws Exception {
    put("tenants/acme/db/creds", "acme");
    put("tenants/pepsi/db/creds", "pepsi");
    put("db/creds", "system");

    assertResponse(get("tenants/acme/db/creds", 0), 200, "{\"data\":{\"v\":\"acme\"}}");
    assertResponse(get("tenants/pepsi/db/creds", 0), 200, "{\"data\":{\"v\":\"pepsi\"}}");
    assertResponse(get("db/creds", 0), 200, "{\"data\":{\"v\":\"system\"}}");
    assertThat(follower.post(LIST, "{}").body()).containsSubsequence("\"tenants/acme/db/creds\"",
        "\"tenants/pepsi/db/creds\"");
  }

  @Test
  void readInUnknownTenantReturns404AndCreatesNothing() throws Exception {
    assertResponse(get("tenants/nobody/x", 0), 404, "{\"data\":null,\"err\":\"api_not_found\"}");
    assertResponse(follower.post(DELETE, "{\"path\":\"tenants/nobody/x\"}"), 404, "{\"err\":\"api_not_found\"}");
    assertResponse(get("tenants/nobody/x", 0), 404, "{\"data\":null,\"err\":\"api_not_found\"}");
  }

  @Test
  void malformedTenantPathsAreRejected() throws Exception {
    for (String path : new String[]{"tenants", "tenants/acme", "tenants/acme/", "Tenants/acme/x", "/tenants/acme/x",
        "tenants/Acme/x", "tenants//x"}) {
      Response response = follower.post(PUT, "{\"path\":\"" + path + "\",\"values\":{}}");
      assertResponse(response, 400, "{\"err\":\"api_bad_request\"}");
      assertThat(response.header("X-Spike-Message")).contains("tenants/<name>/<path>");
    }
  }

  @Test
  void concurrentFirstWritesCreateTenantOnce() throws Exception {
    Thread[] writers = new Thread[4];
    int[] statuses = new int[writers.length];
    for (int i = 0; i < writers.length; i++) {
      int n = i;
      writers[i] = Thread.ofVirtual().start(() -> {
        try {
          statuses[n] = (n % 2 == 0 ? leader : follower)
              .post(PUT, "{\"path\":\"tenants/raced/p" + n + "\",\"values\":{}}").status();
        } catch (java.io.IOException e) {
          statuses[n] = -1;
        }
      });
    }
    for (Thread writer : writers) {
      writer.join();
    }
    assertThat(statuses).containsOnly(200);
    assertThat(follower.post(LIST, "{}").body())
        .contains("\"tenants/raced/p0\",\"tenants/raced/p1\",\"tenants/raced/p2\",\"tenants/raced/p3\"");
  }
}
