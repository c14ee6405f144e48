package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.RawJson;
import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The responses of Vault's KV version 2 API, which serves the same secrets as SPIKE's routes. */
@ExtendWith(SharedCluster.class)
@Tag("core")
class VaultKvApiIT {

  private static final String MERGE = "Content-Type: application/merge-patch+json";
  private static final String SPIKE = "/v1/store/secrets";

  private RawHttps superuser;
  private RawHttps outsider;

  @BeforeEach
  void clients(TestCluster cluster) {
    superuser = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    outsider = cluster.client(cluster.leader(), TestCluster.OUTSIDER + "/vault");
  }

  private Response call(int status, String method, String path, String body, String... headers) throws IOException {
    Response response = superuser.text(method, "/v1/" + path, body, headers);
    assertThat(response.status()).as("%s %s: %s", method, path, response.body()).isEqualTo(status);
    return response;
  }

  private static RawJson member(Response response, String... names) throws Exception {
    RawJson value = RawJson.parse(response.body().getBytes(StandardCharsets.UTF_8));
    for (String name : names) {
      value = Objects.requireNonNull(value.members().get(name), name);
    }
    return value;
  }

  private static String text(Response response, String... names) throws Exception {
    return member(response, names).text();
  }

  @Test
  void writeWithCasAndReadWithMetadata() throws Exception {
    Response first = call(200, "POST", "secret/data/vf/a", "{\"data\":{\"user\":\"u\"},\"options\":{\"cas\":0}}");
    assertThat(text(first, "data", "version")).isEqualTo("1");
    assertThat(text(first, "data", "deletion_time")).isEmpty();
    assertThat(text(first, "data", "custom_metadata")).isEqualTo("null");
    assertThat(first.header("Content-Type")).isEqualTo("application/json");
    assertThat(first.header("X-Vault-Index")).startsWith("1.");
    assertThat(text(call(400, "PUT", "secret/data/vf/a", "{\"data\":{},\"options\":{\"cas\":0}}"), "errors"))
        .isEqualTo("[\"check-and-set parameter did not match the current version\"]");
    assertThat(text(call(400, "PUT", "secret/data/vf/a", "{\"data\":{},\"options\":{\"cas\":\"x\"}}"), "errors"))
        .isEqualTo("[\"error parsing check-and-set parameter\"]");
    assertThat(text(call(400, "PUT", "secret/data/vf/a", "{}"), "errors")).isEqualTo("[\"no data provided\"]");
    Response second = call(200, "PUT", "secret/data/vf/a",
        "{\"data\":{\"user\":\"v\"},\"options\":{\"cas\":\"1\"},\"cas\":1}");
    assertThat(text(second, "data", "version")).isEqualTo("2");
    assertThat(text(second, "warnings"))
        .isEqualTo("[\"Endpoint ignored these unrecognized parameters: [cas]\"]");

    Response got = call(200, "GET", "secret/data/vf/a?version=", "");
    assertThat(text(got, "data", "data")).isEqualTo("{\"user\":\"v\"}");
    assertThat(text(got, "data", "metadata", "version")).isEqualTo("2");
    assertThat(text(got, "lease_id")).isEmpty();
    assertThat(text(got, "renewable")).isEqualTo("false");
    assertThat(text(call(200, "GET", "secret/data/vf/a?version=1", ""), "data", "data")).isEqualTo("{\"user\":\"u\"}");
    assertThat(call(404, "GET", "secret/data/vf/a?version=3", "").body()).isEqualTo("{\"errors\":[]}");
    assertThat(call(404, "GET", "secret/data/vf/none", "").body()).isEqualTo("{\"errors\":[]}");
    assertThat(call(400, "GET", "secret/data/vf/a?version=x", "").body()).contains("Field validation failed");
    assertThat(superuser.post(SPIKE + "?action=get", "{\"path\":\"vf/a\"}").body())
        .isEqualTo("{\"data\":{\"user\":\"v\"}}");
  }

  @Test
  void jsonValuesRoundTripExactly() throws Exception {
    String odd = "{\"n\":1234567890123456789,\"d\":1.0,\"e\":1e3,\"deep\":{\"list\":[1,null,true,{\"\\u00e9\":\"\\ud83d\\ude00 <&>\"}]},\"a.b\":\"\"}";
    call(200, "POST", "secret/data/vf/odd", "{ \"data\" : " + odd.replace(",\"d\"", " ,\n \"d\"") + " }");
    assertThat(text(call(200, "GET", "secret/data/vf/odd", ""), "data", "data")).isEqualTo(odd);
    assertThat(call(400, "POST", "secret/data/vf/odd", "{\"data\":[1]}").body()).contains("Field validation failed");
    assertThat(call(400, "POST", "secret/data/vf/odd", "{\"data\":").body()).contains("failed to decode JSON input");
    assertThat(text(call(200, "GET", "secret/subkeys/vf/odd", ""), "data", "subkeys"))
        .isEqualTo("{\"n\":null,\"d\":null,\"e\":null,\"deep\":{\"list\":null},\"a.b\":null}");
    assertThat(text(call(200, "GET", "secret/subkeys/vf/odd?depth=1", ""), "data", "subkeys", "deep"))
        .isEqualTo("null");
  }

  @Test
  void legacyApiReturnsNonStringValuesAsJsonText() throws Exception {
    call(200, "POST", "secret/data/vf/forms",
        "{\"data\":{\"s\":\"1\",\"n\":1234567890123456789,\"d\":1.10,\"b\":true,\"z\":null,\"o\":{\"a\":[1,\"x\"]}}}");
    assertThat(superuser.post(SPIKE + "?action=get", "{\"path\":\"vf/forms\"}").body()).isEqualTo(
        "{\"data\":{\"s\":\"1\",\"n\":\"1234567890123456789\",\"d\":\"1.10\",\"b\":\"true\",\"z\":\"null\",\"o\":\"{\\\"a\\\":[1,\\\"x\\\"]}\"}}");
    assertThat(superuser.post("/v1/secrets/write",
        "{\"path\":\"vf/forms\",\"patch\":true,\"values\":{\"s\":\"2\"},\"removedKeys\":[\"o\"]}").status())
        .isEqualTo(200);
    assertThat(text(call(200, "GET", "secret/data/vf/forms", ""), "data", "data"))
        .as("a patch keeps the types of other values")
        .isEqualTo("{\"s\":\"2\",\"n\":1234567890123456789,\"d\":1.10,\"b\":true,\"z\":null}");
  }

  @Test
  void vaultIndexHeaderAheadOfClusterReturns412() throws Exception {
    String seen = call(200, "POST", "secret/data/vf/seen", "{\"data\":{}}").header("X-Vault-Index");
    call(200, "GET", "secret/data/vf/seen", "", "X-Vault-Index: " + seen);
    call(200, "GET", "secret/data/vf/seen", "", "X-Vault-Index: djE6YWJj");
    for (String beyond : List.of("1.999999999999", "9.1")) {
      for (String path : List.of("secret/data/vf/seen", "secret/data/vf/unseen",
          "secret/metadata/vf/unseen?list=true")) {
        assertThat(call(412, "GET", path, "", "X-Vault-Index: " + beyond).body())
            .isEqualTo("{\"errors\":[\"required index state not present\"]}");
      }
    }
  }

  @Test
  void pathsAreUrlDecodedOnce() throws Exception {
    call(200, "POST", "secret/data/vf%2Fteam/a%20b%25c+d", "{\"data\":{\"x\":\"1\"}}");
    assertThat(superuser.post(SPIKE + "?action=get", "{\"path\":\"vf/team/a b%c+d\"}").status()).isEqualTo(200);
    call(200, "GET", "secret/data/vf%2Fteam%2Fa%20b%25c%2Bd?version=", "");
    assertThat(text(call(200, "LIST", "secret/metadata/vf/team", ""), "data", "keys")).isEqualTo("[\"a b%c+d\"]");
    for (String relative : List.of("%2e%2e/x", "%2E/x", ".%2e/x", "x/%2e.")) {
      assertThat(call(400, "GET", "secret/data/vf/" + relative, "").body()).contains("relative paths not supported");
    }
    assertThat(call(404, "GET", "secret/data/vf/..x/y..", "").body()).doesNotContain("relative");
  }

  @Test
  void patchMergesOnlyNamedKeys() throws Exception {
    call(404, "PATCH", "secret/data/vf/patched", "{\"data\":{\"a\":1}}", MERGE);
    call(200, "POST", "secret/data/vf/patched", "{\"data\":{\"a\":1,\"b\":{\"c\":1,\"d\":2},\"e\":[1]}}");
    call(415, "PATCH", "secret/data/vf/patched", "{\"data\":{}}", "Content-Type: application/json");
    assertThat(text(call(200, "PATCH", "secret/data/vf/patched",
        "{\"data\":{\"a\":null,\"b\":{\"c\":3,\"n\":{\"x\":null}},\"e\":[2]},\"options\":{\"cas\":1}}", MERGE), "data",
        "version")).isEqualTo("2");
    assertThat(text(call(200, "GET", "secret/data/vf/patched", ""), "data", "data"))
        .isEqualTo("{\"b\":{\"c\":3,\"d\":2,\"n\":{}},\"e\":[2]}");
    call(400, "PATCH", "secret/data/vf/patched", "{\"data\":{},\"options\":{\"cas\":1}}", MERGE);
    call(204, "DELETE", "secret/data/vf/patched", "");
    assertThat(text(call(404, "PATCH", "secret/data/vf/patched", "{\"data\":{\"a\":1}}", MERGE), "data", "version"))
        .isEqualTo("2");
  }

  @Test
  void deletedLatestVersionReturns404WithMetadata() throws Exception {
    call(200, "POST", "secret/data/vf/gone", "{\"data\":{\"v\":1}}");
    call(200, "POST", "secret/data/vf/gone", "{\"data\":{\"v\":2}}");
    call(204, "DELETE", "secret/data/vf/gone", "");
    call(204, "DELETE", "secret/data/vf/gone", "");
    Response deleted = call(404, "GET", "secret/data/vf/gone", "");
    assertThat(text(deleted, "data", "data")).isEqualTo("null");
    assertThat(text(deleted, "data", "metadata", "version")).isEqualTo("2");
    assertThat(text(deleted, "data", "metadata", "deletion_time")).endsWith("Z");
    assertThat(text(deleted, "data", "metadata", "destroyed")).isEqualTo("false");
    assertThat(text(call(200, "GET", "secret/data/vf/gone?version=1", ""), "data", "data")).isEqualTo("{\"v\":1}");
    call(400, "POST", "secret/data/vf/gone", "{\"data\":{},\"options\":{\"cas\":1}}");
    call(400, "POST", "secret/data/vf/gone", "{\"data\":{},\"options\":{\"cas\":0}}");
    assertThat(text(call(200, "POST", "secret/data/vf/gone", "{\"data\":{\"v\":3},\"options\":{\"cas\":2}}"), "data",
        "version")).isEqualTo("3");

    call(204, "POST", "secret/undelete/vf/gone", "{\"versions\":[\"2\",9]}");
    assertThat(text(call(200, "GET", "secret/data/vf/gone?version=2", ""), "data", "data")).isEqualTo("{\"v\":2}");
    call(204, "PUT", "secret/delete/vf/gone", "{\"versions\":\"1,3\"}");
    call(204, "PUT", "secret/destroy/vf/gone", "{\"versions\":[3]}");
    assertThat(text(call(404, "GET", "secret/data/vf/gone", ""), "data", "metadata", "destroyed")).isEqualTo("true");
    assertThat(call(400, "PUT", "secret/destroy/vf/gone", "{}").body()).contains("no version number provided");
    call(204, "POST", "secret/delete/vf/nothing", "{\"versions\":[1]}");
    call(405, "GET", "secret/delete/vf/gone", "");

    call(204, "DELETE", "secret/metadata/vf/gone", "");
    assertThat(call(404, "GET", "secret/data/vf/gone", "").body()).isEqualTo("{\"errors\":[]}");
    assertThat(call(404, "GET", "secret/metadata/vf/gone", "").body()).isEqualTo("{\"errors\":[]}");
    assertThat(text(call(200, "POST", "secret/data/vf/gone", "{\"data\":{},\"options\":{\"cas\":0}}"), "data",
        "version")).as("numbering continues").isEqualTo("4");
    assertThat(member(call(200, "GET", "secret/metadata/vf/gone", ""), "data", "versions").members())
        .containsOnlyKeys("4");
  }

  @Test
  void metadataSettingsAreAppliedAndReported() throws Exception {
    call(204, "PUT", "secret/metadata/vf/terms",
        "{\"custom_metadata\":{\"owner\":\"a\",\"n\":5},\"max_versions\":2,\"cas_required\":true,\"delete_version_after\":\"1h30m\"}");
    Response alone = call(200, "GET", "secret/metadata/vf/terms", "");
    assertThat(text(alone, "data", "current_version")).isEqualTo("0");
    assertThat(text(alone, "data", "versions")).isEqualTo("{}");
    assertThat(text(alone, "data", "delete_version_after")).isEqualTo("1h30m0s");
    call(404, "GET", "secret/data/vf/terms", "");
    assertThat(text(call(400, "POST", "secret/data/vf/terms", "{\"data\":{}}"), "errors"))
        .isEqualTo("[\"check-and-set parameter required for this call\"]");
    for (int i = 0; i < 3; i++) {
      Response created = call(200, "POST", "secret/data/vf/terms",
          "{\"data\":{\"i\":" + i + "},\"options\":{\"cas\":" + i + "}}");
      assertThat(text(created, "data", "deletion_time")).as("the version has an expiry time").endsWith("Z");
      assertThat(text(created, "data", "custom_metadata")).isEqualTo("{\"n\":\"5\",\"owner\":\"a\"}");
    }
    Response full = call(200, "GET", "secret/metadata/vf/terms", "");
    assertThat(member(full, "data", "versions").members()).containsOnlyKeys("2", "3");
    assertThat(text(full, "data", "oldest_version")).isEqualTo("2");
    assertThat(text(full, "data", "max_versions")).isEqualTo("2");
    assertThat(text(full, "data", "cas_required")).isEqualTo("true");

    call(204, "PATCH", "secret/metadata/vf/terms",
        "{\"custom_metadata\":{\"owner\":null,\"new\":\"b\"},\"cas_required\":null}", MERGE);
    Response patched = call(200, "GET", "secret/metadata/vf/terms", "");
    assertThat(text(patched, "data", "custom_metadata")).isEqualTo("{\"n\":\"5\",\"new\":\"b\"}");
    assertThat(text(patched, "data", "cas_required")).isEqualTo("false");
    call(204, "PUT", "secret/metadata/vf/terms",
        "{\"custom_metadata\":null,\"max_versions\":0,\"cas_required\":false,\"delete_version_after\":\"0s\"}");
    assertThat(text(call(200, "GET", "secret/metadata/vf/terms", ""), "data", "custom_metadata")).isEqualTo("null");
    for (String rejected : List.of("\"-1s\"", "9999999999", "\"99999999999h\"", "\"soon\"")) {
      call(400, "PUT", "secret/metadata/vf/terms", "{\"delete_version_after\":" + rejected + "}");
    }
    assertThat(call(400, "PUT", "secret/metadata/vf/terms", "{\"custom_metadata\":{\"\":\"x\"}}").body())
        .contains("length of key \\\"\\\" is 0 but must be 0 \\u003c len(key) \\u003c= 128");
    call(404, "PATCH", "secret/metadata/vf/no-terms", "{\"max_versions\":1}", MERGE);
  }

  @Test
  void expiredVersionIsHiddenOnAllApis() throws Exception {
    call(204, "PUT", "secret/metadata/vf/short", "{\"delete_version_after\":\"1ms\"}");
    call(200, "POST", "secret/data/vf/short", "{\"data\":{\"v\":\"1\"}}");
    TestCluster.await("the version has expired", () -> {
      try {
        return superuser.text("GET", "/v1/secret/data/vf/short", "").status() == 404;
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
    });
    assertThat(superuser.post(SPIKE + "?action=get", "{\"path\":\"vf/short\"}").status()).isEqualTo(404);
    call(204, "PUT", "secret/metadata/vf/short", "{\"delete_version_after\":\"1h\"}");
    call(204, "PUT", "secret/undelete/vf/short", "{\"versions\":[1]}");
  }

  @Test
  void undeleteRestartsTtlOfVersionThatWasNotDeleted() throws Exception {
    call(204, "PUT", "secret/metadata/vf/pending", "{\"delete_version_after\":\"1h\"}");
    call(200, "POST", "secret/data/vf/pending", "{\"data\":{}}");
    String[] end = {"data", "metadata", "deletion_time"};
    String before = text(call(200, "GET", "secret/data/vf/pending", ""), end);
    call(204, "PUT", "secret/undelete/vf/pending", "{\"versions\":[1]}");
    assertThat(Instant.parse(text(call(200, "GET", "secret/data/vf/pending", ""), end)))
        .isAfter(Instant.parse(before));
  }

  @Test
  void undeleteAppliesCurrentDeleteVersionAfterSetting() throws Exception {
    String[] end = {"data", "metadata", "deletion_time"};
    call(204, "PUT", "secret/metadata/vf/today", "{\"delete_version_after\":\"1h\"}");
    call(200, "POST", "secret/data/vf/today", "{\"data\":{}}");
    call(204, "PUT", "secret/metadata/vf/today", "{\"delete_version_after\":\"0s\"}");
    assertThat(text(call(200, "GET", "secret/data/vf/today", ""), end)).as("keeps the expiry time of its write")
        .isNotEmpty();
    call(204, "DELETE", "secret/data/vf/today", "");
    call(204, "PUT", "secret/undelete/vf/today", "{\"versions\":[1]}");
    assertThat(text(call(200, "GET", "secret/data/vf/today", ""), end)).as("no longer expires").isEmpty();

    call(204, "PUT", "secret/metadata/vf/today", "{\"delete_version_after\":\"1h\"}");
    assertThat(text(call(200, "GET", "secret/data/vf/today", ""), end)).isEmpty();
    call(204, "PUT", "secret/undelete/vf/today", "{\"versions\":[1]}");
    assertThat(text(call(200, "GET", "secret/data/vf/today", ""), end)).isNotEmpty();
  }

  @Test
  void pathWithTrailingSlashCannotBeReadOrWritten() throws Exception {
    assertThat(call(404, "GET", "secret/data/vf/", "").body()).contains("Invalid path for a versioned K/V");
    assertThat(call(400, "POST", "secret/data/vf/", "{\"data\":{}}").body()).contains("ending in '/'");
  }

  @Test
  void unsupportedOptionsAreRejectedWithExplanation() throws Exception {
    assertThat(call(400, "PUT", "secret/metadata/vf/cas", "{\"metadata_cas\":1}").body())
        .contains("omit metadata_cas and metadata_cas_required");
    call(404, "GET", "secret/metadata/vf/cas", "");
    assertThat(call(400, "PUT", "secret/config", "{\"metadata_cas_required\":true}").body())
        .contains("metadata versioning is not supported");
    assertThat(text(call(200, "GET", "sys/mounts/secret", ""), "data", "options", "version")).isEqualTo("2");
    assertThat(text(call(200, "GET", "sys/mounts/secret/tune", ""), "data", "options", "version")).isEqualTo("2");
    call(204, "POST", "sys/mounts/secret/tune", "{\"options\":{\"version\":\"2\"}}");
    // As 'vault kv enable-versioning' sends it.
    call(204, "POST", "sys/mounts/secret/tune", "{\"default_lease_ttl\":\"\",\"force_no_cache\":false,"
        + "\"max_lease_ttl\":\"\",\"options\":{\"version\":\"2\"}}");
    call(400, "POST", "sys/mounts/secret/tune", "{\"max_lease_ttl\":\"1h\",\"options\":{\"version\":\"2\"}}");
    assertThat(call(400, "POST", "sys/mounts/secret/tune", "{\"default_lease_ttl\":\"1h\"}").body())
        .contains("secret/ cannot be tuned");
    assertThat(call(400, "DELETE", "sys/mounts/secret", "").body()).contains("cannot be disabled");
    assertThat(call(400, "PUT", "sys/init", "{\"secret_shares\":1}").body()).contains("'spike bootstrap'");
  }

  @Test
  void listReturnsDirectChildrenAndScanReturnsAllDescendants() throws Exception {
    for (String name : List.of("b", "a", "a/below", "c/d/e")) {
      call(200, "POST", "secret/data/vfl/" + name, "{\"data\":{}}");
    }
    String all = "[\"a\",\"a/\",\"b\",\"c/\"]";
    assertThat(text(call(200, "LIST", "secret/metadata/vfl", ""), "data", "keys")).isEqualTo(all);
    assertThat(text(call(200, "GET", "secret/metadata/vfl/?list=True", ""), "data", "keys")).isEqualTo(all);
    assertThat(text(call(200, "GET", "secret/metadata/vfl?list=1&after=a&limit=2", ""), "data", "keys"))
        .isEqualTo("[\"a/\",\"b\"]");
    assertThat(text(call(200, "GET", "secret/metadata/vfl?scan=true", ""), "data", "keys"))
        .isEqualTo("[\"a\",\"a/below\",\"b\",\"c/d/e\"]");
    assertThat(text(call(200, "LIST", "secret/metadata", ""), "data", "keys")).contains("\"vfl/\"")
        .doesNotContain("tenants");
    assertThat(call(404, "LIST", "secret/metadata/vfl/b", "").body()).isEqualTo("{\"errors\":[]}");
    call(204, "DELETE", "secret/data/vfl/b", "");
    assertThat(text(call(200, "LIST", "secret/metadata/vfl", ""), "data", "keys")).as("includes deleted secrets")
        .isEqualTo(all);
    call(204, "DELETE", "secret/metadata/vfl/b", "");
    assertThat(text(call(200, "LIST", "secret/metadata/vfl", ""), "data", "keys")).isEqualTo("[\"a\",\"a/\",\"c/\"]");
    assertThat(outsider.text("LIST", "/v1/secret/metadata/vfl", "").status()).as("never 404").isEqualTo(403);
  }

  @Test
  void listingEmptyTenantReturns404ToItsAdminAnd403ToOthers(TestCluster cluster) throws Exception {
    assertThat(superuser.post("/v1/tenants", "{\"name\":\"vf-empty\"}").status()).isEqualTo(200);
    for (Map.Entry<String, Integer> each : Map.of("vf-empty", 404, "vf-empty/role/auditor", 403, "vf-other", 403)
        .entrySet()) {
      RawHttps caller = cluster.client(cluster.leader(),
          "spiffe://spike.ist/spike/pilot/scope/tenants/" + each.getKey());
      assertThat(caller.text("LIST", "/v1/secret/metadata/", "", "X-Vault-Namespace: vf-empty").status())
          .as(each.getKey()).isEqualTo(each.getValue());
    }
  }

  @Test
  void namespaceHeaderOrPathSelectsTenant() throws Exception {
    call(200, "POST", "secret/data/db", "{\"data\":{\"a\":\"1\"}}", "X-Vault-Namespace: namespaced/");
    assertThat(text(call(200, "GET", "namespaced/secret/data/db", ""), "data", "data")).isEqualTo("{\"a\":\"1\"}");
    assertThat(superuser.post(SPIKE + "?action=get", "{\"path\":\"tenants/namespaced/db\"}").status()).isEqualTo(200);
    assertThat(text(call(200, "LIST", "secret/metadata/", "", "X-Vault-Namespace: namespaced"), "data", "keys"))
        .isEqualTo("[\"db\"]");
    assertThat(text(call(404, "GET", "secret/data/db", "", "X-Vault-Namespace: a/b"), "errors"))
        .isEqualTo("[\"namespace not found\"]");
    for (String none : List.of("", "/", "root", "root/")) {
      assertThat(call(404, "GET", "secret/data/db", "", "X-Vault-Namespace: " + none).body())
          .as("the root namespace exists, but lacks this secret").isEqualTo("{\"errors\":[]}");
      call(200, "GET", "sys/health", "", "X-Vault-Namespace: " + none);
    }
  }

  @Test
  void configAppliesPerNamespaceAndSubkeysOmitValues() throws Exception {
    call(200, "POST", "configured/secret/data/db", "{\"data\":{\"user\":\"u\",\"deep\":{\"key\":\"v\"}}}");
    assertThat(text(call(200, "GET", "configured/secret/subkeys/db", ""), "data", "subkeys"))
        .isEqualTo("{\"user\":null,\"deep\":{\"key\":null}}");
    call(204, "POST", "secret/config", "{\"max_versions\":3,\"cas_required\":true}", "X-Vault-Namespace: configured");
    assertThat(text(call(200, "GET", "configured/secret/config", ""), "data"))
        .isEqualTo("{\"cas_required\":true,\"delete_version_after\":\"0s\",\"max_versions\":3}");
    assertThat(call(400, "POST", "configured/secret/data/db", "{\"data\":{}}").body())
        .contains("check-and-set parameter required");
    assertThat(text(call(200, "GET", "secret/config", ""), "data", "cas_required")).isEqualTo("false");
  }

  @Test
  void unauthorizedCallerGets403Never404() throws Exception {
    Response rejected = outsider.text("GET", "/v1/secret/data/vf/not-there", "");
    assertThat(rejected.status()).isEqualTo(403);
    assertThat(text(rejected, "errors")).isEqualTo("[\"1 error occurred:\\n\\t* permission denied\\n\\n\"]");
    assertThat(outsider.text("GET", "/v1/kv/data/x", "").status()).isEqualTo(403);
    assertThat(call(404, "GET", "kv/data/x", "").body()).contains("no handler for route \\\"kv/data/x\\\"");
    assertThat(call(404, "POST", "pki/issue/x", "{}").body()).contains("transit and KV");
    assertThat(call(404, "GET", "secret/x", "").body()).contains("Invalid path for a versioned K/V secrets engine");
    assertThat(text(outsider.text("POST", "/v1/sys/capabilities-self", "{\"paths\":[\"secret/data/x\"]}"), "data",
        "capabilities")).isEqualTo("[\"deny\"]");
    assertThat(text(call(200, "POST", "sys/capabilities-self", "{\"path\":\"secret/data/x\"}"), "capabilities"))
        .isEqualTo("[\"root\"]");
    assertThat(call(400, "POST", "sys/capabilities-self", "{}").body()).contains("paths must be supplied");
  }

  @Test
  void capabilitiesMatchActualPermissions(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/capable";
    RawHttps workload = cluster.client(cluster.leader(), id);
    for (String permission : List.of("read", "write", "list")) {
      call(200, "POST", "secret/data/vfc/" + permission + "/x", "{\"data\":{}}");
      assertThat(superuser.post("/v1/acl/policy", "{\"name\":\"vfc-" + permission + "\",\"spiffeidPattern\":\"^" + id
          + "$\",\"pathPattern\":\"^vfc/" + permission + "/\",\"permissions\":[\"" + permission + "\"]}").status())
          .isEqualTo(200);
    }
    Map<String, String> words = Map.of("GET", "read", "POST", "update", "LIST", "list", "DELETE", "delete");
    int permitted = 0;
    for (String path : List.of("data GET POST DELETE", "subkeys GET", "metadata GET POST LIST", "delete POST",
        "undelete POST", "destroy POST")) {
      for (String folder : List.of("read", "write", "list", "none")) {
        String[] parts = path.split(" ");
        String secret = "secret/" + parts[0] + "/vfc/" + folder + "/x";
        String capabilities = text(workload.text("POST", "/v1/sys/capabilities-self", "{\"path\":\"" + secret + "\"}"),
            "data",
            "capabilities");
        for (String method : List.of(parts).subList(1, parts.length)) {
          int status = workload.text(method, "/v1/" + secret, "{\"data\":{},\"versions\":[9]}").status();
          assertThat(capabilities.contains("\"" + words.get(method) + "\""))
              .as("%s %s: %s, %s", method, secret, capabilities, status)
              .isEqualTo(status != 403);
          permitted += status == 403 ? 0 : 1;
        }
      }
    }
    assertThat(permitted).isGreaterThan(8);
  }

  @Test
  void unsupportedRouteErrorSuggestsAlternative() throws Exception {
    Map<String, String> alternatives = Map.ofEntries(Map.entry("sys/unseal", "'spike' command"),
        Map.entry("sys/storage/raft/configuration", "'spike' command"), Map.entry("sys/audit/file", "'spike audit'"),
        Map.entry("sys/policies/acl/x", "'spike policy'"), Map.entry("sys/policy", "'spike policy'"),
        Map.entry("sys/leases/revoke", "no leases"),
        Map.entry("auth/kubernetes/config", "auth/jwt/login"),
        Map.entry("auth/token/accessors", "with the token itself"),
        Map.entry("cubbyhole/response", "the only secrets engine"),
        Map.entry("identity/entity/id", "the only secrets engine"));
    for (Map.Entry<String, String> each : alternatives.entrySet()) {
      String path = each.getKey();
      for (String method : List.of("GET", "LIST", "PUT", "DELETE")) {
        Response rejected = outsider.text(method, "/v1/" + path, "");
        assertThat(rejected.status()).as(path).isEqualTo(403);
        assertThat(rejected.body()).startsWith("{\"errors\":[\"2 errors occurred:\\n\\t* permission denied\\n\\t* ")
            .contains(each.getValue());
      }
      if (!path.endsWith("/login")) {
        assertThat(call(404, "PUT", path, "{}").body()).contains("no handler for route \\\"" + path + "\\\"")
            .contains(each.getValue());
      }
    }
  }

  @Test
  void wrappingAndNamespaceRoutesReturn400() throws Exception {
    for (String word : List.of("wrap", "unwrap", "lookup", "rewrap")) {
      assertThat(call(400, "PUT", "sys/wrapping/" + word, "{\"token\":\"hvs.x\"}").body())
          .isEqualTo("{\"errors\":[\"response wrapping is not supported\"]}");
    }
    assertThat(call(400, "GET", "secret/data/x", "", "X-Vault-Wrap-TTL: 60").body())
        .contains("response wrapping is not supported: omit the X-Vault-Wrap-TTL header");
    assertThat(call(400, "LIST", "sys/namespaces", "").body()).contains("namespaces are SPIKE tenants");
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertThat(call(400, method, "sys/namespaces/team", "").body()).contains("'spike tenant'");
      assertThat(outsider.text(method, "/v1/sys/namespaces/team", "").status()).isEqualTo(400);
    }
  }

  @Test
  void mountsAndHealthMatchVaultFormat(TestCluster cluster) throws Exception {
    Response preflight = call(200, "GET", "sys/internal/ui/mounts/secret/any/thing", "");
    assertThat(text(preflight, "data", "path")).isEqualTo("secret/");
    assertThat(text(preflight, "data", "options")).isEqualTo("{\"version\":\"2\"}");
    call(403, "GET", "sys/internal/ui/mounts/kv/x", "");
    Response mounts = call(200, "GET", "sys/mounts", "");
    assertThat(text(mounts, "secret/", "type")).isEqualTo("kv");
    assertThat(text(mounts, "data", "secret/", "options")).isEqualTo("{\"version\":\"2\"}");
    assertThat(text(call(200, "GET", "sys/internal/ui/mounts", ""), "data", "secret", "secret/", "options"))
        .isEqualTo("{\"version\":\"2\"}");
    assertThat(call(400, "GET", "sys/mounts/kv/tune", "").body()).contains("No secret engine mount at kv/\"");
    assertThat(text(call(400, "POST", "sys/mounts/other", "{\"type\":\"kv\"}"), "errors"))
        .contains("only KV and transit");

    Response health = call(200, "GET", "sys/health", "");
    assertThat(text(health, "sealed")).isEqualTo("false");
    assertThat(text(health, "version")).startsWith("1.18.0+spike");
    RawHttps follower = cluster.client(cluster.follower(), TestCluster.OUTSIDER);
    assertThat(follower.text("GET", "/v1/sys/health", "").status()).isEqualTo(429);
    assertThat(follower.text("GET", "/v1/sys/health?standbyok=true", "").status()).isEqualTo(200);
    assertThat(follower.text("GET", "/v1/sys/health?standbycode=299", "").status()).isEqualTo(299);
    assertThat(text(call(200, "GET", "sys/seal-status", ""), "t")).isEqualTo("2");
    assertThat(text(call(200, "GET", "sys/leader", ""), "is_self")).isEqualTo("true");
    assertThat(call(200, "GET", "sys/init", "").body()).isEqualTo("{\"initialized\":true}");
  }
}
