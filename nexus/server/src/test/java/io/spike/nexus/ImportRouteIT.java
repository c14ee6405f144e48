package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Imports secret versions from another deployment through a follower. */
@ExtendWith(SharedCluster.class)
class ImportRouteIT {

  private static final String IMPORT = "/v1/operator/import";
  private static final String PUT = "/v1/store/secrets";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String LIST = "/v1/store/secrets?action=list";
  private static final String DELETE = "/v1/store/secrets?action=delete";
  private static final String METADATA = "/v1/store/secrets/metadata?action=get";
  private static final String IMPORTED = "{\"imported\":true}";
  private static final String ALREADY_PRESENT = "{\"imported\":false}";
  private static final String REFUSED = "{\"imported\":false,\"err\":\"";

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

  private static String version(String path, long number, String extraFields) {
    return "{\"path\":\"" + path + "\",\"version\":" + number + ",\"values\":{\"v\":\"" + number + "\"},"
        + "\"createdTime\":\"2026-01-0" + number % 10 + "T10:00:00.123456789+02:00\","
        + "\"secretCreatedTime\":\"2025-12-31T00:00:00Z\",\"maxVersions\":3" + extraFields + "}";
  }

  private void assertRefused(Response response, int status, String code, String message) {
    assertResponse(response, status, REFUSED + code + "\"}");
    assertThat(response.header("X-Spike-Message")).isEqualTo(message);
  }

  @Test
  void importPreservesVersionNumbersValuesAndTimes() throws Exception {
    for (int number : new int[]{2, 5, 6}) {
      assertResponse(follower.post(IMPORT, version("imported/a", number, "")), 200, IMPORTED);
    }
    assertResponse(leader.post(GET, "{\"path\":\"imported/a\"}"), 200, "{\"data\":{\"v\":\"6\"}}");
    assertResponse(leader.post(GET, "{\"path\":\"imported/a\",\"version\":2}"), 200, "{\"data\":{\"v\":\"2\"}}");
    assertResponse(leader.post(GET, "{\"path\":\"imported/a\",\"version\":3}"), 404,
        "{\"data\":null,\"err\":\"api_not_found\"}");
    assertResponse(leader.post(METADATA, "{\"path\":\"imported/a\"}"), 200,
        "{\"versions\":{\"2\":{\"createdTime\":\"2026-01-02T08:00:00.123456789Z\",\"version\":2,\"deletedTime\":null},"
            + "\"5\":{\"createdTime\":\"2026-01-05T08:00:00.123456789Z\",\"version\":5,\"deletedTime\":null},"
            + "\"6\":{\"createdTime\":\"2026-01-06T08:00:00.123456789Z\",\"version\":6,\"deletedTime\":null}},"
            + "\"metadata\":{\"currentVersion\":6,\"oldestVersion\":2,\"createdTime\":\"2025-12-31T00:00:00Z\","
            + "\"updatedTime\":\"2026-01-06T08:00:00.123456789Z\",\"maxVersions\":3}}");
    assertResponse(follower.post(PUT, "{\"path\":\"imported/a\",\"values\":{\"v\":\"ours\"}}"), 200, "{}");
    assertResponse(follower.post(GET, "{\"path\":\"imported/a\",\"version\":7}"), 200, "{\"data\":{\"v\":\"ours\"}}");
    assertThat(follower.post(GET, "{\"path\":\"imported/a\",\"version\":2}").status())
        .as("the oldest version was pruned")
        .isEqualTo(404);
  }

  @Test
  void pointInTimeReadBeforeImportOmitsImportedVersions() throws Exception {
    Response before = follower.post(PUT, "{\"path\":\"imported/before\",\"values\":{}}");
    assertResponse(follower.post(IMPORT, version("imported/b", 1, "")), 200, IMPORTED);
    String asOf = "X-Spike-As-Of: " + before.header("X-Spike-Position");
    assertThat(follower.post(GET, "{\"path\":\"imported/b\"}", asOf).status()).isEqualTo(404);
    assertThat(follower.post(METADATA, "{\"path\":\"imported/b\"}", asOf).status()).isEqualTo(404);
    assertThat(follower.post(LIST, "{}", asOf).body()).contains("\"imported/before\"").doesNotContain("imported/b\"");
    assertThat(follower.post(METADATA, "{\"path\":\"imported/b\"}").body()).contains("2026-01-01T08:00:00.123456789Z");
  }

  @Test
  void repeatedImportChangesNothing() throws Exception {
    assertResponse(follower.post(IMPORT, version("imported/c", 1, "")), 200, IMPORTED);
    assertResponse(follower.post(IMPORT, version("imported/c", 2, "")), 200, IMPORTED);
    String state = follower.post(METADATA, "{\"path\":\"imported/c\"}").body();
    for (int round = 0; round < 2; round++) {
      assertResponse(follower.post(IMPORT, version("imported/c", 1, "")), 200, ALREADY_PRESENT);
      assertResponse(leader.post(IMPORT, version("imported/c", 2, "")), 200, ALREADY_PRESENT);
    }
    assertResponse(follower.post(METADATA, "{\"path\":\"imported/c\"}"), 200, state);
    assertResponse(follower.post(DELETE, "{\"path\":\"imported/c\",\"versions\":[2]}"), 200, "{}");
    assertResponse(follower.post(IMPORT, version("imported/c", 2, "")), 200, ALREADY_PRESENT);
    assertResponse(follower.post(GET, "{\"path\":\"imported/c\"}"), 200, "{\"data\":{\"v\":\"1\"}}");
  }

  private static String destroyed(String path, long number, String extraFields) {
    return version(path, number, ",\"destroyed\":true" + extraFields).replaceFirst("\"values\":\\{[^}]*},", "");
  }

  @Test
  void destroyedVersionImportsAsTombstone() throws Exception {
    assertResponse(follower.post(IMPORT, version("imported/g", 1, "")), 200, IMPORTED);
    assertResponse(follower.post(IMPORT, destroyed("imported/g", 3, ",\"dryRun\":true")), 200, IMPORTED);
    assertResponse(follower.post(GET, "{\"path\":\"imported/g\",\"version\":0}"), 200, "{\"data\":{\"v\":\"1\"}}");
    assertResponse(follower.post(IMPORT, destroyed("imported/g", 3, "")), 200, IMPORTED);
    assertResponse(follower.post(IMPORT, destroyed("imported/g", 3, "")), 200, ALREADY_PRESENT);
    assertResponse(follower.post(IMPORT, destroyed("imported/g", 1, "")), 200, ALREADY_PRESENT);
    assertResponse(follower.post(GET, "{\"path\":\"imported/g\",\"version\":1}"), 200, "{\"data\":{\"v\":\"1\"}}");
    assertThat(leader.get("/v1/secret/data/imported/g").status()).as("through the Vault API").isEqualTo(404);
    assertResponse(follower.post(PUT, "{\"path\":\"imported/g\",\"values\":{\"v\":\"ours\"}}"), 200, "{}");
    assertResponse(follower.post(GET, "{\"path\":\"imported/g\",\"version\":4}"), 200, "{\"data\":{\"v\":\"ours\"}}");
    assertRefused(follower.post(IMPORT, version("imported/g", 5, ",\"destroyed\":true")), 400, "api_bad_request",
        "a destroyed version must not have values");
  }

  @Test
  void conflictingImportIsRejected() throws Exception {
    assertResponse(follower.post(IMPORT, version("imported/d", 3, "")), 200, IMPORTED);
    assertRefused(follower.post(IMPORT, version("imported/d", 3, ",\"values\":{\"v\":\"other\"}")), 409,
        "entity_exists",
        "version 3 already exists with different values");
    assertRefused(follower.post(IMPORT, version("imported/d", 2, "")), 409, "entity_exists",
        "cannot import version 2: the latest version is already 3, and version numbers can only increase");
    follower.post(PUT, "{\"path\":\"imported/d\",\"values\":{}}");
    for (String dry : new String[]{"", ",\"dryRun\":true"}) {
      assertRefused(follower.post(IMPORT, version("imported/d", 9, dry)), 409, "entity_exists",
          "version 4 was written in this cluster, so later versions cannot be imported");
    }
  }

  @Test
  void dryRunReportsOutcomeWithoutWriting() throws Exception {
    String path = "tenants/imported-dry/db";
    for (int round = 0; round < 2; round++) {
      assertResponse(follower.post(IMPORT, version(path, 1, ",\"dryRun\":true")), 200, IMPORTED);
    }
    assertThat(follower.post(METADATA, "{\"path\":\"" + path + "\"}").header("X-Spike-Message"))
        .isEqualTo("there is no such tenant");
    assertResponse(follower.post(IMPORT, version(path, 1, "")), 200, IMPORTED);
    assertResponse(follower.post(IMPORT, version(path, 1, ",\"dryRun\":true")), 200, ALREADY_PRESENT);
    assertResponse(follower.post(IMPORT, version(path, 2, ",\"dryRun\":true")), 200, IMPORTED);
    assertThat(follower.post(METADATA, "{\"path\":\"" + path + "\"}").body()).contains("\"currentVersion\":1");
  }

  @Test
  void importRejectsBadCallerOrFields(TestCluster cluster) throws Exception {
    assertResponse(cluster.client(0, TestCluster.OUTSIDER).post(IMPORT, version("imported/e", 1, "")), 401,
        REFUSED + "access_unauthorized\"}");
    assertRefused(follower.post(IMPORT, version("imported/e", 1, ",\"version\":0")), 400, "api_bad_request",
        "version must be at least 1, not 0");
    assertRefused(follower.post(IMPORT, version("imported/e", 1, ",\"maxVersions\":10001")), 400, "api_bad_request",
        "maxVersions must be 1 to 10000, or 0, not 10001");
    assertRefused(follower.post(IMPORT, version("imported/e", 1, ",\"createdTime\":\"0001-01-01T00:00:00Z\"")), 400,
        "api_bad_request", "createdTime must be a time after 1970-01-01 and before 2262-01-01");
    assertRefused(follower.post(IMPORT, version("imported/e", 1, ",\"secretCreatedTime\":\"2262-01-01T00:00:00Z\"")),
        400,
        "api_bad_request", "secretCreatedTime must be a time after 1970-01-01 and before 2262-01-01");
    assertThat(follower.post(IMPORT, version("tenants/UPPER/e", 1, "")).status()).isEqualTo(400);
    assertThat(follower.post(IMPORT, version("imported/e", 1, ",\"values\":{\"a\\nb\":\"\"}")).status()).isEqualTo(400);
    assertThat(follower.post(METADATA, "{\"path\":\"imported/e\"}").status()).isEqualTo(404);
  }

  @Test
  void importIsLoggedWithoutValues() throws Exception {
    assertResponse(follower.post(IMPORT, version("imported/f", 4, "")), 200, IMPORTED);
    assertThat(follower.post("/v1/audit/log", "{\"kind\":\"SecretImported\"}").body())
        .contains("\"version\":4")
        .contains("\"facts\":\"originally written at 2026-01-04T08:00:00.123456789Z, keeps 3\"")
        .contains("\"path\":\"imported/f\"").doesNotContain("\"v\":");
  }
}
