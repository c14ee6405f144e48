package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.wire.RawJson;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.DevVault;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Compares every field of logins, lookups and renewals with those of a real Vault. */
@Tag("clients")
@ExtendWith(SharedCluster.class)
class VaultTokenFieldsIT {

  private static final String TENANT = "token-fields";
  private static final Map<String, String> ROLES = Map.of("service", "'token_ttl':600,'token_max_ttl':7200", "periodic",
      "'token_period':600", "batch", "'token_type':'batch','token_ttl':600");
  /** The differences that the reference lists. These fields must still exist on both sides. */
  private static final Set<String> DIFFERENT = Set.of("request_id", "entity_id", "display_name", "explicit_max_ttl",
      "policies", "token_policies");

  /** Sends a POST as a token, or as an administrator for none, and returns the body. */
  private interface Server {
    String post(String path, String body, String token) throws Exception;
  }

  @Test
  void fieldsMatchVault(TestCluster cluster, @TempDir Path home) throws Exception {
    Prerequisites.requireCommand("Vault", "vault", "version");
    AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    admin.put("tenants/" + TENANT + "/db", "{'a':'1'}");
    Server spike = (path, body, token) -> (token.isEmpty()
        ? admin.client()
        : cluster.tokenClient(cluster.follower(), token)).post("/v1/" + TENANT + "/" + path, body.replace('\'', '"'))
        .body();
    try (DevVault dev = new DevVault(home); HttpClient http = HttpClient.newHttpClient()) {
      Server vault = (path, body, token) -> http.send(HttpRequest.newBuilder(dev.address().resolve("/v1/" + path))
          .header("X-Vault-Token", token.isEmpty() ? DevVault.ROOT_TOKEN : token)
          .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build(),
          HttpResponse.BodyHandlers.ofString()).body();
      createRoles(vault, ",'token_policies':'creator'");
      UnaryOperator<String> rule = name -> "path \\'auth/token/" + name + "\\' { capabilities = [\\'update\\'] } ";
      dev.write("sys/policy/creator", "{'policy':'" + rule.apply("create") + rule.apply("lookup-self") + "'}");
      createRoles(spike, "");
      admin.ok(Routes.ISSUERS, "{'issuer':" + json(admin.ok(Routes.ISSUERS + "?action=get",
          "{'tenant':'" + TENANT + "','name':'approle'}").body(), "issuers").elements().getFirst().text()
          .replace("\"spiffeId\"", "'tokenCreation':'allow','spiffeId'") + "}");

      Map<String, String> expected = observe(vault);
      Map<String, String> actual = observe(spike);
      assertThat(expected).containsKey("periodic later lookup.data.last_renewal_time");
      assertThat(Stream.concat(expected.keySet().stream(), actual.keySet().stream()).distinct()
          .filter(field -> !Objects.equals(expected.get(field), actual.get(field)))
          .map(field -> field + " is " + actual.get(field) + ", but in Vault " + expected.get(field))).isEmpty();
    }
  }

  private static void createRoles(Server server, String otherFields) throws Exception {
    server.post("sys/auth/approle", "{'type':'approle'}", "");
    for (Map.Entry<String, String> role : ROLES.entrySet()) {
      server.post("auth/approle/role/" + role.getKey(),
          "{'role_id':'" + role.getKey() + "'," + role.getValue() + otherFields + "}", "");
    }
  }

  /** The fields of all responses, by step and name. */
  private static Map<String, String> observe(Server server) throws Exception {
    Map<String, String> fields = new TreeMap<>();
    for (String role : ROLES.keySet()) {
      String secretId = json(server.post("auth/approle/role/" + role + "/secret-id", "{}", ""), "data", "secret_id")
          .text();
      String login = server.post("auth/approle/login", "{'role_id':'" + role + "','secret_id':'" + secretId + "'}", "");
      if (role.equals("service")) {
        observeToken(server, "child",
            server.post("auth/token/create", "{'ttl':'5m'}", json(login, "auth", "client_token").text()), fields);
      }
      observeToken(server, role, login, fields);
    }
    return fields;
  }

  private static void observeToken(Server server, String kind, String issued, Map<String, String> fields)
      throws Exception {
    String token = json(issued, "auth", "client_token").text();
    String accessor = json(issued, "auth", "accessor").text();
    Flattener flattener = new Flattener(token, accessor, fields);
    flattener.add(kind + " issue", json(issued));
    flattener.add(kind + " lookup", json(server.post("auth/token/lookup-self", "{}", token)));
    flattener.add(kind + " renewal", json(server.post("auth/token/renew-self", "{}", token)));
    flattener.add(kind + " later lookup", json(server.post("auth/token/lookup-self", "{}", token)));
    if (!accessor.isEmpty()) {
      for (String verb : List.of("renew", "lookup", "revoke")) {
        String response = server.post("auth/token/" + verb + "-accessor", "{'accessor':'" + accessor + "'}", "");
        flattener.add(kind + " " + verb + "-accessor", json(response.isEmpty() ? "null" : response));
      }
    }
  }

  /** Replaces the values that differ between any two tokens by what they mean. */
  private record Flattener(String token, String accessor, Map<String, String> fields) {

    void add(String step, RawJson value) {
      if (!value.isObject()) {
        fields.put(step, value.isNull() ? "null" : normalize(step.substring(step.lastIndexOf('.') + 1), value.text()));
        return;
      }
      Map<String, RawJson> members = new TreeMap<>(value.members());
      if (members.remove("spiffe_id") != null && members.isEmpty()) {
        // Where Vault has no metadata.
        fields.put(step, "null");
      }
      members.forEach((name, member) -> add(step + "." + name, member));
    }

    private String normalize(String name, String text) {
      long now = Instant.now().getEpochSecond();
      return DIFFERENT.contains(name) ? "present" : switch (name) {
        case "id", "client_token" -> text.replace(token, "the token");
        case "accessor" -> text.isEmpty() ? "" : text.replace(accessor, "the accessor");
        case "ttl", "lease_duration" -> minutes(Long.parseLong(text));
        case "creation_time", "last_renewal_time" -> minutes(Long.parseLong(text) - now);
        case "issue_time", "expire_time", "last_renewal" -> minutes(Instant.parse(text).getEpochSecond() - now);
        default -> text;
      };
    }

    private static String minutes(long seconds) {
      return Math.round(seconds / 60.0) + " minutes";
    }
  }

  private static RawJson json(String body, String... names) throws Exception {
    RawJson value = RawJson.parse(body.getBytes(UTF_8));
    for (String name : names) {
      value = Objects.requireNonNull(value.members().get(name), body);
    }
    return value;
  }
}
