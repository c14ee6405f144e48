package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.testkit.process.DevVault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real Vault and its destination. In bodies and policies, {@code '} stands for a double quote. */
final class VaultMove implements AutoCloseable {
  private final DevVault server;
  private final RealNexus nexus;
  private final Shell shell;
  private final String tenant;
  final Session vault;
  final Session spike;

  /** One token at one side. */
  record Session(HttpClient http, URI address, String namespace, String token) {
    HttpResponse<String> send(String method, String path, String body) {
      HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve("/v1/" + path))
          .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
          .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
      if (!token.isEmpty())
        request.header("X-Vault-Token", token);
      if (!namespace.isEmpty())
        request.header("X-Vault-Namespace", namespace);
      return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    String call(String method, String path, String body) {
      HttpResponse<String> response = send(method, path, body);
      assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isIn(200, 204);
      return response.body();
    }

    String write(String path, String body) {
      return call("POST", path, body);
    }

    int read(String path) {
      return send("GET", path, "").statusCode();
    }

    Session withToken(String other) {
      return new Session(http, address, namespace, other);
    }

    Optional<Session> logIn(String method, String body) {
      return afterLogin(withToken("").send("POST", "auth/" + method + "/login", body));
    }

    Optional<Session> logIn(String method, String role, String jwt) {
      return logIn(method, "{'role':'" + role + "','jwt':'" + jwt + "'}");
    }

    Optional<Session> afterLogin(HttpResponse<String> response) {
      return response.statusCode() == 200
          ? Optional.of(withToken(json(response.body(), "auth", "client_token").text()))
          : Optional.empty();
    }

    Optional<Session> logInWithAppRole(String role) {
      HttpResponse<String> created = send("POST", "auth/approle/role/" + role + "/secret-id", "{}");
      return created.statusCode() == 200
          ? logIn("approle",
              "{'role_id':'" + role + "','secret_id':'" + json(created.body(), "data", "secret_id").text() + "'}")
          : Optional.empty();
    }
  }

  /** @param tenant empty for the system tenant */
  VaultMove(RealNexus nexus, String tenant, Path directory) throws Exception {
    this.nexus = nexus;
    this.tenant = tenant;
    server = new DevVault(directory);
    vault = new Session(HttpClient.newHttpClient(), server.address(), "", DevVault.ROOT_TOKEN);
    spike = new Session(nexus.httpClient(), nexus.tokenListener(), tenant, "")
        .afterLogin(nexus.sendVault("POST", "auth/cert/login", "{}", "")).orElseThrow();
    Path ca = Files.writeString(directory.resolve("ca.pem"),
        pem("CERTIFICATE", FakeNexus.AUTHORITY.x509Bundle().getFirst().getEncoded()));
    shell = nexus.shell();
    shell.directory = directory;
    shell.environment.putAll(
        Map.of("SPIKE_ADDR", spike.address.toString(), "SPIKE_CA_BUNDLE", ca.toString(), "SPIKE_TOKEN", spike.token));
    useToken(DevVault.ROOT_TOKEN);
    vault.write("sys/auth/approle", "{'type':'approle'}");
  }

  static String pem(String type, byte[] content) {
    return "-----BEGIN " + type + "-----\n" + Base64.getEncoder().encodeToString(content) + "\n-----END " + type
        + "-----\n";
  }

  static String quote(String text) {
    return "'" + text.replace("'", "\\'").replace("\n", "\\n") + "'";
  }

  static RawJson json(String text, String... path) {
    try {
      RawJson value = RawJson.parse(text.getBytes(UTF_8));
      for (String name : path) {
        value = value.members().getOrDefault(name, RawJson.NULL);
      }
      return value;
    } catch (BadMessageException e) {
      throw new AssertionError(text, e);
    }
  }

  /** The rows of a list in a JSON report, with their fields joined by " | ". */
  static List<String> rows(Shell.Result report, String list) {
    RawJson rows = json(report.out(), list);
    return rows.isNull()
        ? List.of()
        : rows.elements().stream()
            .map(row -> row.members().values().stream().map(RawJson::text).collect(Collectors.joining(" | "))).toList();
  }

  void useToken(String token) {
    shell.environment.put("VAULT_TOKEN", token);
  }

  Shell.Result runUnchecked(String... flags) {
    return shell.run(Stream.concat(
        Stream.of("operator", "import", "--from-vault", server.address().toString(), "--to-tenant", tenant, "-f",
            "json"),
        Stream.of(flags)).toArray(String[]::new));
  }

  Shell.Result run(String... flags) {
    Shell.Result result = runUnchecked(flags);
    assertThat(result.exitCode()).as(result.toString()).isIn(0, 5);
    return result;
  }

  void runCleanly(String... flags) {
    Shell.Result result = run(flags);
    assertThat(result.exitCode()).as(result.toString()).isZero();
  }

  /** Imports {@code secret/} to the top level, as for a tenant into which a release up to 0.4.0 has imported. */
  Shell.Result runAfterEarlierImport(String... flags) {
    if (!tenant.isEmpty() && nexus.admin.tenants().list().stream().noneMatch(each -> each.name().equals(tenant)))
      nexus.run("tenant create " + tenant);
    Shell.Result created = apply("kind: Policy, name: vault/earlier, permissions: [list],"
        + " spiffeidPattern: '^spiffe://spike\\.ist/earlier$',"
        + " pathPattern: '^" + (tenant.isEmpty() ? "" : "tenants/" + tenant + "/") + "earlier$'");
    assertThat(created.exitCode()).as(created.toString()).isZero();
    Shell.Result result = run(flags);
    Shell.Result deleted = (tenant.isEmpty() ? nexus.shell() : nexus.shell("spike/pilot/scope/tenants/" + tenant))
        .run("policy delete vault/earlier --yes");
    assertThat(deleted.exitCode()).as(deleted.toString()).isZero();
    return result;
  }

  Shell.Result runInTenant(String command) {
    return nexus.run(command + (tenant.isEmpty() ? "" : " --tenant " + tenant));
  }

  /** Tries to add a mount to SPIKE through a configuration file. */
  Shell.Result applyMount(String name) {
    return apply("kind: Mount, name: " + name + ", folder: " + name);
  }

  private Shell.Result apply(String fields) {
    try {
      return nexus.shell().run("config apply --yes -f " + Files.writeString(shell.directory.resolve("object.yaml"),
          "{" + fields + (tenant.isEmpty() ? "" : ", tenant: " + tenant) + "}"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void mount(String path, int version) {
    vault.write("sys/mounts/" + path, "{'type':'kv','options':{'version':'" + version + "'}}");
    await().atMost(Duration.ofMinutes(1)).until(() -> version == 1 || vault.read(path + "/config") == 200);
  }

  /** Writes the path as the value. Only the paths of version 2 have {@code /data/}. */
  void put(String... paths) {
    Stream.of(paths).forEach(path -> vault.write(path, "{'data':{'v':'" + path + "'}}"));
  }

  /** @param rules each a path and its capabilities, separated by spaces */
  void policy(String name, String... rules) {
    vault.write("sys/policies/acl/" + name, "{'policy':" + quote(Stream.of(rules).map(rule -> rule.split(" ", 2))
        .map(rule -> "path '" + rule[0] + "' { capabilities = ['" + rule[1].replace(" ", "','") + "'] }\n")
        .collect(Collectors.joining())) + "}");
  }

  /** With a policy of the same name. */
  void appRole(String name, String... rules) {
    policy(name, rules);
    vault.write("auth/approle/role/" + name, "{'role_id':'" + name + "','token_policies':'" + name + "'}");
  }

  /** Returns its accessor. */
  String authMethod(String name, String type, String config) {
    vault.write("sys/auth/" + name, "{'type':'" + type + "'}");
    vault.write("auth/" + name + "/config", config);
    return accessor(name);
  }

  String accessor(String method) {
    return json(vault.call("GET", "sys/auth/" + method, ""), "data", "accessor").text();
  }

  /** With a policy and an alias of the same name; returns its ID. */
  String externalGroup(String method, String name, String... rules) {
    policy(name, rules);
    return withAlias("group", "{'name':'" + name + "','type':'external','policies':['" + name + "']}", method, name);
  }

  /** Creates a group or an entity, and returns its ID. */
  String withAlias(String kind, String fields, String method, String alias) {
    String id = json(vault.write("identity/" + kind, fields), "data", "id").text();
    vault.write("identity/" + kind + "-alias",
        "{'name':'" + alias + "','canonical_id':'" + id + "','mount_accessor':'" + accessor(method) + "'}");
    return id;
  }

  @Override
  public void close() {
    vault.http.shutdownNow();
    spike.http.shutdownNow();
    server.close();
  }
}
