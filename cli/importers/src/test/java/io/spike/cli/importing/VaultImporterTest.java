package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.spike.api.Routes;
import io.spike.cli.command.Console;
import io.spike.cli.output.Format;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.dev.DevAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One server plays both the Vault source and the target cluster, and distinguishes them by a request header. */
class VaultImporterTest {

  private static final String TARGET_HEADER = "X-Vault-Request";
  private static final String VERSION = "{'created_time':'2026-01-01T00:00:00Z','deletion_time':'','destroyed':false}";

  /** Responses of the source and the target, by request path; {@code '} stands for a double quote. */
  private final Map<String, String> source = new HashMap<>();
  private final Map<String, String> target = new HashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> written = new CopyOnWriteArrayList<>();
  private final List<String> aliases = new CopyOnWriteArrayList<>();
  private final SvidSource identity = DevAuthority.create("spike.ist", Duration.ofHours(1))
      .svidSource(SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser"));
  private volatile String existingNames = "";
  private HttpsServer server;

  @BeforeEach
  void start() throws IOException {
    mount("secret", "db");
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(Tls.server(identity, _ -> true)));
    server.createContext("/v1/", exchange -> {
      String resource = exchange.getRequestURI().toString().substring("/v1/".length());
      if (exchange.getRequestHeaders().containsKey(TARGET_HEADER)) {
        boolean isKnown = exchange.getRequestMethod().equals("GET") && target.containsKey(resource);
        respond(exchange, isKnown ? 200 : exchange.getRequestMethod().equals("GET") ? 404 : 429,
            "{'data':" + target.get(resource) + "}");
      } else if (resource.equals("secrets/mounts")) {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace('"', '\'');
        aliases.add(body);
        respond(exchange, body.contains("taken") ? 409 : 200,
            body.contains("taken") ? "{'err':'entity_exists'}" : "{'changed':true}");
      } else if (("/v1/" + resource).equals(Routes.WHOAMI)) {
        respond(exchange, 200, "{'spiffeId':'spiffe://spike.ist/spike/pilot/role/superuser','roles':['superuser']}");
      } else if (("/v1/" + resource).equals(Routes.TENANTS)) {
        respond(exchange, 200, "{'tenants':[{'name':'acme'}]}");
      } else if (("/v1/" + resource).equals(Routes.UPGRADE)) {
        respond(exchange, 200, "{'featureLevel':7}");
      } else if (exchange.getRequestMethod().equals("POST")) {
        written.add(resource + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace('"', '\''));
        respond(exchange, 200, resource.equals("secrets/names")
            ? "{'names':[" + existingNames + "],'next':''}"
            : "{'imported':true,'policies':[]}");
      } else {
        requests.add(resource);
        respond(exchange, 200, "{'data':" + source.getOrDefault(resource, "{}") + "}");
      }
    });
    server.start();
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.replace('\'', '"').getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    identity.close();
  }

  /** Adds a KV v2 mount whose secrets have two versions each. */
  private void mount(String mount, String... names) {
    source.put("sys/internal/ui/mounts/" + mount, "{'type':'kv','options':{'version':'2'}}");
    source.put(mount + "/metadata/?list=true", "{'keys':['" + String.join("','", names) + "']}");
    for (String name : names) {
      source.put(mount + "/metadata/" + name,
          "{'created_time':'2026-01-01T00:00:00Z','versions':{'1':" + VERSION + ",'2':" + VERSION + "}}");
      for (String version : List.of("1", "2")) {
        source.put(mount + "/data/" + name + "?version=" + version, "{'data':{'from':'" + mount + "'}}");
      }
    }
  }

  /** Imports into a tenant and returns the report. */
  private String run(String... mounts) throws Exception {
    return run(false, mounts);
  }

  private String run(boolean dryRun, String... mounts) throws Exception {
    URI address = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
    PrintStream discard = new PrintStream(OutputStream.nullOutputStream());
    Console console = new Console(InputStream.nullInputStream(), discard, discard, Map.of(), Path.of(""), false,
        (_, _) -> {
          throw new AssertionError("no further connection is expected");
        });
    ImportReport report = new ImportReport(dryRun);
    try (HttpClient http = HttpClient.newBuilder().sslContext(Tls.client(identity, _ -> true))
        .sslParameters(Tls.parameters()).build();
        SpikeClient client = SpikeClient.open(ClientSettings.of(List.of(address), identity.current(), _ -> true))) {
      new VaultImporter(new VaultApi(new VaultTransport(http, address, Map.of(), Duration.ZERO)),
          ImportTarget.open(client,
              new VaultApi(new VaultTransport(http, address, Map.of(TARGET_HEADER, "true"), Duration.ZERO)), "acme",
              dryRun),
          new VaultImporter.Options(List.of(mounts), new IssuerOverrides(Map.of(), Map.of(), Map.of(), Set.of()),
              !dryRun, false),
          report, console).runImport(null);
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    report.print(new PrintStream(text, true, UTF_8), Format.HUMAN);
    return text.toString(UTF_8);
  }

  @Test
  void celRolesOfOpenBaoAreListed() throws Exception {
    source.put("sys/mounts", "{'secret/':{'type':'kv','options':{'version':'2'}}}");
    source.put("sys/auth", "{'ci/':{'type':'jwt'}}");
    source.put("auth/ci/cel/role?list=true", "{'keys':['deploy']}");

    assertThat(run()).contains("CEL role ci/deploy");
  }

  @Test
  void failedMetadataWriteAbortsBeforeSecretVersionsAreImported() {
    source.put("secret/metadata/db", "{'cas_required':true,'created_time':'2026-01-01T00:00:00Z','versions':{'1':"
        + VERSION + "}}");
    assertThatThrownBy(() -> run("secret")).isInstanceOf(IOException.class).hasMessage("responded with status 429");
    assertThat(requests).contains("secret/metadata/db").noneMatch(resource -> resource.startsWith("secret/data/"));
  }

  @Test
  void versionsAreImportedBeforeMetadataForPathWithTrailingSpace() {
    source.put("secret/metadata/?list=true", "{'keys':['db ']}");
    source.put("secret/metadata/db%20", "{'cas_required':true,'created_time':'2026-01-01T00:00:00Z','versions':{'1':"
        + VERSION + "}}");
    source.put("secret/data/db%20?version=1", "{'data':{'k':'v'}}");
    // This server refuses every metadata write with 429.
    assertThatThrownBy(() -> run("secret")).hasMessage("responded with status 429");
    assertThat(written).anyMatch(each -> each.contains("'path':'tenants/acme/secret/db '"));
  }

  @Test
  void importWithoutReceiptsKeepsItsPathsAndSkipsSecretsOfTwoMountsAtOnePath() throws Exception {
    existingNames = "{'path':'tenants/acme/db'}";
    target.put("secret/metadata/db", "{'created_time':'2026-01-01T00:00:00Z','versions':{'1':" + VERSION + "}}");
    source.put("secret/metadata/?list=true", "{'keys':['db','team/']}");
    source.put("secret/metadata/team/?list=true", "{'keys':['x']}");
    mount("team", "x", "y");
    assertThat(run("secret", "team", "secret/"))
        .contains("skipped in mount secret/ because secret/ and team/ both have a secret that maps to this path")
        .contains("skipped in mount team/");
    assertThat(written).filteredOn(each -> each.contains("'path'")).isNotEmpty()
        .allMatch(each -> each.contains("'tenants/acme/db'") || each.contains("'tenants/acme/team/y'"));
  }

  @Test
  void versionsAreNotImportedIntoDifferentSecretAtSamePath() throws Exception {
    String versions = "'versions':{'1':" + VERSION + "}}";
    target.put("secret/metadata/secret/db", "{'created_time':'2025-01-01T00:00:00Z'," + versions);
    assertThat(run("secret"))
        .containsIgnoringWhitespaces(
            "secret secret/db version 2  this cluster has a different secret at this path, with another creation time");
    assertThat(written).noneMatch(each -> each.contains("'version':2"));

    target.put("secret/metadata/secret/db", "{'created_time':'2026-01-01T00:00:00Z'," + versions);
    run("secret");
    assertThat(written).as("a rerun").anyMatch(each -> each.contains("'version':2"));
  }

  @Test
  void importCreatesAliasPerVaultMountAndReportsConflicts() throws Exception {
    mount("team/kv", "x");
    mount("taken", "y");
    assertThat(run("secret", "team/kv", "taken")).contains("Mount aliases: secret/ team/kv/\n", "mount alias taken/",
        "its secrets are in the folder taken/");
    assertThat(aliases)
        .contains("{'tenant':'acme','path':'team/kv/','folder':'team/kv/','createOnly':true,'type':'kv2'}");

    assertThat(run(true, "team/kv")).contains("Mount aliases: team/kv/\n");
    assertThat(aliases).last().asString().contains("'dryRun':true");
  }

  private void roleWithPolicy(String roleFields, String policyFields) {
    source.put("sys/auth", "{'jwt/':{'type':'jwt'}}");
    source.put("auth/jwt/role?list=true", "{'keys':['web']}");
    source.put("auth/jwt/role/web",
        "{'bound_subject':'spiffe://spike.ist/web','token_policies':['db']" + roleFields + "}");
    source.put("sys/policies/acl?list=true", "{'keys':['db']}");
    source.put("sys/policies/acl/db", "{'policy':'path \\\"secret/data/db\\\" { policy = read }'" + policyFields + "}");
  }

  @Test
  void roleOrPolicyWithUnknownConditionGrantsNothing() throws Exception {
    roleWithPolicy("", ",'expiration':'2030-01-01T00:00:00Z'");
    assertThat(run("secret")).contains("it sets expiration");
    roleWithPolicy(",'added_next_year':true", "");
    assertThat(run("secret")).contains("it sets added_next_year");
    assertThat(written).noneMatch(each -> each.contains("pathPattern':'^"));

    roleWithPolicy(",'added_next_year':false,'token_ttl':60", ",'version':3,'expiration':'0001-01-01T00:00:00Z'");
    run("secret");
    assertThat(written).anyMatch(each -> each.contains("pathPattern':'^tenants/acme/secret/db$'"));
  }

  @Test
  void folderWithEmptyNameIsReportedAndSkipped() throws Exception {
    source.put("secret/metadata/?list=true", "{'keys':['/','db']}");
    assertThat(run("secret")).contains("folder secret//");
    assertThat(requests).noneMatch(resource -> resource.contains("//"));
  }
}
