package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exact bytes of SPIKE's policy routes on a follower, and policy enforcement on every node. */
@ExtendWith(SharedCluster.class)
@Tag("core")
class PolicyRoutesIT {

  private static final String PUT = "/v1/acl/policy";
  private static final String GET = PUT + "?action=get";
  private static final String DELETE = PUT + "?action=delete";
  private static final String LIST = PUT + "?action=list";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String TIME = "\"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?Z\"";
  private static final String APP = "spiffe://spike.ist/workload/app";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private static void assertResponse(Response response, int status, String body) {
    assertThat(response.body()).isEqualTo(body);
    assertThat(response.status()).isEqualTo(status);
  }

  private static String policy(String name, String id, String path, String permissions) {
    return "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"" + id + "\",\"pathPattern\":\"" + path
        + "\",\"permissions\":[" + permissions + "]}";
  }

  private void put(String name, String id, String path, String permissions) throws Exception {
    assertResponse(pilot.post(PUT, policy(name, id, path, permissions)), 200, "{}");
  }

  @Test
  void putGetReplaceAndDeletePolicy() throws Exception {
    put("p 1", "^spiffe://spike\\\\.ist/workload/app$", "^db/.*$", "\"read\",\"list\"");
    Response read = pilot.post(GET, "{\"id\":\"p 1\"}");
    assertThat(read.body()).matches("\\{\"id\":\"p 1\",\"name\":\"p 1\","
        + "\"spiffiedPattern\":\"\\^spiffe://spike\\\\\\\\\\.ist/workload/app\\$\",\"pathPattern\":\"\\^db/\\.\\*\\$\","
        + "\"permissions\":\\[\"read\",\"list\"\\],\"createdAt\":" + TIME + ",\"updatedAt\":" + TIME
        + ",\"version\":1\\}");
    put("p 1", "^spiffe://spike\\\\.ist/workload/app$", "^api$", "\"super\"");
    assertThat(pilot.post(GET, "{\"id\":\"p 1\"}").body()).contains("\"pathPattern\":\"^api$\"", "\"version\":2");
    assertResponse(pilot.post(DELETE, "{\"id\":\"p 1\"}"), 200, "{}");
    assertResponse(pilot.post(DELETE, "{\"id\":\"p 1\"}"), 404, "{\"err\":\"api_not_found\"}");
    assertResponse(pilot.post(GET, "{\"id\":\"p 1\"}"), 404, "{\"id\":\"\",\"name\":\"\",\"spiffiedPattern\":\"\","
        + "\"pathPattern\":\"\",\"permissions\":null,\"createdAt\":\"0001-01-01T00:00:00Z\","
        + "\"updatedAt\":\"0001-01-01T00:00:00Z\",\"err\":\"api_not_found\"}");
  }

  @Test
  void listFiltersByExactPatternAndSpiffeIdFilterOverridesPathFilter() throws Exception {
    put("list-b", "^spiffe://spike\\\\.ist/b$", "^one$", "\"read\"");
    put("list-a", "^spiffe://spike\\\\.ist/a$", "^one$", "\"read\"");
    assertThat(names("{}")).containsSubsequence("list-a", "list-b");
    assertThat(names("{\"pathPattern\":\"^one$\"}")).containsExactly("list-a", "list-b");
    assertThat(names("{\"spiffeidPattern\":\"^spiffe://spike\\\\.ist/b$\",\"pathPattern\":\"^two$\"}"))
        .containsExactly("list-b");
    assertResponse(pilot.post(LIST, "{\"pathPattern\":\"(\"}"), 200, "{\"policies\":[]}");
  }

  private List<String> names(String request) throws Exception {
    return Pattern.compile("\"id\":\"([^\"]*)\",\"name\":\"\\1\"").matcher(pilot.post(LIST, request).body())
        .results().map(found -> found.group(1)).toList();
  }

  @Test
  void putAndDeleteHonorCas() throws Exception {
    String text = "\"name\":\"cas\",\"spiffeidPattern\":\"^spiffe://a$\",\"pathPattern\":\"^x9$\",\"permissions\":[\"read\"]}";
    assertResponse(pilot.post(PUT, "{\"cas\":1," + text), 409, "{\"err\":\"entity_exists\"}");
    assertResponse(pilot.post(PUT, "{\"cas\":0," + text), 200, "{}");
    assertResponse(pilot.post(PUT, "{\"cas\":0," + text), 409, "{\"err\":\"entity_exists\"}");
    assertResponse(pilot.post(DELETE, "{\"id\":\"cas\",\"cas\":2}"), 409, "{\"err\":\"entity_exists\"}");
    assertResponse(pilot.post(DELETE, "{\"id\":\"cas\",\"cas\":1}"), 200, "{}");
    assertResponse(pilot.post(PUT, "{\"cas\":-2," + text), 400, "{\"err\":\"api_bad_request\"}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '\'', value = {
      "'';^spiffe://a$;^x$;\"read\";name must not be empty",
      "a\\tb;^spiffe://a$;^x$;\"read\";name must not contain control characters such as newlines and tabs",
      "p;alice;^x$;\"read\";spiffeidPattern must begin with 'spiffe://' or '^spiffe://'",
      "p;^spiffe://a/web|pay$;^x$;\"read\";spiffeidPattern must begin with 'spiffe://' or '^spiffe://' in every alternative",
      "p;^spiffe://a/(?!b);^x$;\"read\";spiffeidPattern is not a valid RE2 pattern",
      "p;^spiffe://a/b|spiffe://a/c$;^spike/system/acl$;\"write\";spiffeidPattern must start with ^ and end with $",
      "p;^spiffe://a$;'';\"read\";pathPattern must not be empty",
      "p;^spiffe://a$;a\\tb;\"read\";pathPattern must not contain control characters such as newlines and tabs",
      "p;^spiffe://a$;^x$;'';permissions must include at least one of read, write, list, execute, super, put, metadata, get, delete, undelete",
      "p;^spiffe://a$;^x$;\"destroy\";each permission must be one of read, write, list, execute, super, put, metadata, get, delete, undelete",
      "p;^spiffe://a$;^(x$;\"read\";pathPattern is not a valid RE2 pattern: missing closing )",
      "p;^spiffe://a[$;^x$;\"read\";spiffeidPattern is not a valid RE2 pattern: missing closing ]",
      "p;^spiffe://a$;(x{1000}){1000};\"read\";pathPattern must have at most 1000 repetitions",
      "p;^spiffe://a$;acl;\"read\";pathPattern matches a substring of the reserved path spike/system/acl",
      "p;spiffe://a;^spike/system/.*$;\"read\";spiffeidPattern must start with ^ and end with $ when pathPattern matches the reserved path"})
  void invalidPolicyErrorNamesFieldAndLimit(String name, String id, String path, String permissions,
      String message) throws Exception {
    Response response = pilot.post(PUT, policy(name, id.replace("\\", "\\\\"), path, permissions));
    assertResponse(response, 400, "{\"err\":\"api_bad_request\"}");
    assertThat(response.header("X-Spike-Message")).startsWith(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {"^spiffe://spike[.]ist/re2/(web|pay)/shop$;true",
      "^spiffe://spike[.]ist/re2/[^/]{3}/shop$;true", "(?i)^SPIFFE://spike[.]ist/re2/(?:WEB|PAY)/shop$;true",
      "^spiffe://spike[.]ist/re2/web/shop$|^spiffe://spike[.]ist/re2/pay/shop$;true",
      "^(spiffe://other[.]org/re2/pay/shop|spiffe://spike[.]ist/re2/web/shop)$;false"})
  void spiffeIdPatternsAcceptRe2RegexSyntax(String pattern, boolean admitsPay, TestCluster cluster) throws Exception {
    assertThat(pilot.post(SECRETS, "{\"path\":\"re2/db\",\"values\":{}}").status()).isEqualTo(200);
    put("re2", pattern, "^re2/db$", "\"read\"");
    for (String name : List.of("web", "pay", "web/x")) {
      String id = "spiffe://spike.ist/re2/" + name + "/shop";
      boolean allowed = name.equals("web") || (name.equals("pay") && admitsPay);
      assertThat(cluster.client(0, id).post(SECRETS + "?action=get", "{\"path\":\"re2/db\"}").status()).as(id)
          .isEqualTo(allowed ? 200 : 401);
      assertThat(pilot.post("/v1/acl/explain", "{\"spiffeid\":\"" + id + "\",\"path\":\"re2/db\",\"action\":\"read\"}")
          .body()).contains("\"allowed\":" + allowed);
    }
  }

  @Test
  void policyIsEnforcedOnEveryNode(TestCluster cluster) throws Exception {
    assertThat(pilot.post(SECRETS, "{\"path\":\"shop/db\",\"values\":{\"v\":\"1\"}}").status()).isEqualTo(200);
    put("app", "^spiffe://spike\\\\.ist/workload/app$", "^shop/.*$", "\"read\"");
    for (int i = 0; i < 3; i++) {
      RawHttps app = cluster.client(i, APP);
      assertResponse(app.post(SECRETS + "?action=get", "{\"path\":\"shop/db\"}"), 200, "{\"data\":{\"v\":\"1\"}}");
      assertThat(app.post(SECRETS + "/metadata?action=get", "{\"path\":\"shop/db\"}").status()).isEqualTo(200);
      assertThat(app.post(SECRETS + "?action=get", "{\"path\":\"shop/none\"}").status()).isEqualTo(404);
      assertThat(app.post(SECRETS + "?action=get", "{\"path\":\"shops/db\"}").status()).isEqualTo(401);
      assertThat(app.post(SECRETS, "{\"path\":\"shop/db\",\"values\":{\"v\":\"2\"}}").status()).isEqualTo(401);
      assertThat(app.post(SECRETS + "?action=list", "{}").status()).isEqualTo(401);
      assertThat(app.post(PUT, policy("mine", "^spiffe://a$", "^x9$", "\"super\"")).status()).isEqualTo(401);
      assertThat(app.post(GET, "{\"id\":\"app\"}").status()).isEqualTo(401);
      assertThat(
          cluster.client(i, TestCluster.OUTSIDER).post(SECRETS + "?action=get", "{\"path\":\"shop/db\"}").status())
          .isEqualTo(401);
    }
    assertResponse(pilot.post(DELETE, "{\"id\":\"app\"}"), 200, "{}");
    for (int i = 0; i < 3; i++) {
      assertThat(cluster.client(i, APP).post(SECRETS + "?action=get", "{\"path\":\"shop/db\"}").status())
          .isEqualTo(401);
    }
  }

  @Test
  void policyOnSystemPathsGrantsSecretListingAndPolicyManagement(TestCluster cluster) throws Exception {
    RawHttps admin = cluster.client(cluster.follower(), "spiffe://spike.ist/workload/admin");
    assertThat(admin.post(SECRETS + "?action=list", "{}").status()).isEqualTo(401);
    put("admins", "^spiffe://spike\\\\.ist/workload/admin$", "^spike/system/(acl|secret)$",
        "\"list\",\"write\",\"read\"");
    assertThat(admin.post(SECRETS + "?action=list", "{}").status()).isEqualTo(200);
    assertThat(admin.post(LIST, "{}").status()).isEqualTo(200);
    assertResponse(admin.post(PUT, policy("theirs", "^spiffe://a$", "^x9$", "\"read\"")), 200, "{}");
    assertResponse(admin.post(DELETE, "{\"id\":\"theirs\"}"), 200, "{}");
    assertThat(admin.post(SECRETS + "?action=get", "{\"path\":\"shop/db\"}").status()).isEqualTo(401);
    assertResponse(pilot.post(DELETE, "{\"id\":\"admins\"}"), 200, "{}");
  }

  @Test
  void tenantWithLoosePolicyIsNotCreated() throws Exception {
    String loose = policy("p", "^spiffe://a/b$", "shop/*", "\"read\"");
    assertThat(pilot.post("/v1/tenants", "{\"name\":\"loose\",\"policies\":[" + loose + "]}").header("X-Spike-Message"))
        .contains("write ^shop/.*$");
    assertThat(pilot.post("/v1/tenants?action=get", "{\"name\":\"loose\"}").status()).isEqualTo(404);
  }

  @Test
  void respellingKeepsPolicyWritesOnlyForGoSpike() throws Exception {
    String policies = "\"policies\":[" + policy("all", "^spiffe://a/b$", "^.*$", "\"write\"") + "]}";
    assertThat(pilot.post(PUT + "?action=respell", "{" + policies).body()).doesNotContain("all");
    assertThat(pilot.post(PUT + "?action=respell", "{\"fromGoSpike\":true," + policies).body())
        .contains("^.*$|^spike/system/acl$");
  }

  @Test
  void pointInTimeReadOfDeletedVersionRequiresSuperPermission(TestCluster cluster) throws Exception {
    put("past", "^spiffe://spike\\\\.ist/workload/app$", "^past/.*$", "\"read\"");
    assertThat(pilot.post(SECRETS, "{\"path\":\"past/db\",\"values\":{\"v\":\"old\"}}").status()).isEqualTo(200);
    Response written = pilot.post(SECRETS, "{\"path\":\"past/db\",\"values\":{\"v\":\"new\"}}");
    String then = written.header("X-Spike-Position");
    RawHttps app = cluster.client(cluster.follower(), APP);
    String asOf = "X-Spike-As-Of: " + then;
    assertResponse(app.post(SECRETS + "?action=get", "{\"path\":\"past/db\",\"version\":1}", asOf), 200,
        "{\"data\":{\"v\":\"old\"}}");
    assertResponse(pilot.post(SECRETS + "?action=delete", "{\"path\":\"past/db\",\"versions\":[1]}"), 200, "{}");
    assertThat(app.post(SECRETS + "?action=get", "{\"path\":\"past/db\",\"version\":1}", asOf).status()).isEqualTo(401);
    assertResponse(app.post(SECRETS + "?action=get", "{\"path\":\"past/db\"}", asOf), 200,
        "{\"data\":{\"v\":\"new\"}}");
    put("past", "^spiffe://spike\\\\.ist/workload/app$", "^past/.*$", "\"super\"");
    assertResponse(app.post(SECRETS + "?action=get", "{\"path\":\"past/db\",\"version\":1}", asOf), 200,
        "{\"data\":{\"v\":\"old\"}}");
    assertResponse(pilot.post(DELETE, "{\"id\":\"past\"}"), 200, "{}");
    assertThat(app.post(SECRETS + "?action=get", "{\"path\":\"past/db\"}", asOf).status())
        .as("a past policy grants nothing").isEqualTo(401);
    assertThat(pilot.post(GET, "{\"id\":\"past\"}", asOf).body())
        .as("a past policy can still be read").contains("\"permissions\":[\"read\"]");
  }
}
