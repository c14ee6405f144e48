package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.identity.Role;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Operation;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.store.transit.TransitAction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Callers without permissions in a tenant send every request to it, while another tenant allows everyone. The routes
 * come from the node itself, so new ones are covered automatically. The same secrets are also requested through the
 * Vault API.
 */
@ExtendWith(SharedCluster.class)
class CrossTenantMatrixIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String POLICIES = "/v1/acl/policy";
  private static final String IDS = "spiffe://spike.ist";
  private static final String SCOPES = IDS + "/spike/pilot/scope/tenants/";
  /**
   * Used in values, in secret names that no request contains, and in policy names. Any occurrence in a response is a
   * leak.
   */
  private static final String CANARY = "canary-5f1b";
  private static final String OPEN = "matrix-open";
  /** No caller may access these tenants' secrets. The empty name is the system tenant. */
  private static final List<String> CLOSED = List.of("matrix-closed", "");
  /** Has the fields of every route; a route ignores unknown fields, as Go does. */
  private static final String REQUEST_BODY = """
      {"path":"PATHdb","name":"NAME","id":"NAME","tenant":"NAME","prefix":"PATH","deep":true,"limit":100,"versions":[1],
       "version":1,"values":{"v":"taken"},"spiffeid":"spiffe://spike.ist/workload/any","action":"read","sequence":SEQUENCE,
       "from":1,"pathPattern":"^tenants/matrix-closed/.*$","spiffeidPattern":"^spiffe://spike.ist/any$",
       "permissions":["super"],"plaintext":"YQ==","data":{"v":1},"maxVersions":9,"patch":true,"attributes":{},
       "event":"fail"}""";

  /** Requests about the role {@code web}, whose role ID and secret ID labels are the canary. */
  private static final List<Query> APP_ROLE = Stream
      .of("GET web", "GET web/role-id", "POST web/secret-id", "POST web/secret-id/lookup", "POST web/secret-id/destroy",
          "DELETE web")
      .map(text -> new Query(Operation.SECRET_ID_CREATE, text,
          (tenant, _, client) -> client.text(text.split(" ", 2)[0],
              "/v1/auth/matrix-approle/role/" + text.split(" ", 2)[1],
              text.startsWith("POST") ? "{\"secret_id\":\"matrix-secret-id-0\"}" : "", "X-Vault-Namespace: " + tenant)))
      .toList();

  private static final int CONCURRENCY = 120;

  /** Vault requests for one secret and its folder, ordered so that each finds the state that it needs. */
  private static final List<Query> VAULT = List.of(vault(Operation.SECRET_GET, "GET data/FOLDERdb"),
      vault(Operation.SECRET_PUT, "POST data/FOLDERdb"), vault(Operation.SECRET_NAMES, "LIST metadata/FOLDER"),
      vault(Operation.SECRET_METADATA, "GET metadata/FOLDERdb"),
      vault(Operation.SECRET_METADATA_UPDATE, "POST metadata/FOLDERdb"),
      vault(Operation.SECRET_DELETE, "DELETE data/FOLDERdb"),
      vault(Operation.SECRET_DESTROY, "DELETE metadata/FOLDERdb"));

  private RawHttps superuser;
  /** A transit ciphertext of each closed tenant. */
  private final Map<String, String> ciphertexts = new TreeMap<>();

  /** A request that can be sent to any tenant. */
  private record Query(Operation operation, String text, Sender sender) {

    private interface Sender {
      Response send(String tenant, String sequence, RawHttps client) throws IOException;
    }

    /** The request's text, if its response leaks the canary. */
    private Optional<String> leak(String tenant, String sequence, RawHttps client) throws IOException {
      Response response = sender.send(tenant, sequence, client);
      assertThat(response.status()).as(text).isNotIn(0, 500);
      return (response.body() + response.headers()).contains(CANARY) ? Optional.of(text) : Optional.empty();
    }
  }

  private static Query spike(SpikeRoute<?> route) {
    String target = route.path() + (route.action().isEmpty() ? "" : "?action=" + route.action());
    return new Query(route.operation(), target, (tenant, sequence, client) -> route.method().equals("GET")
        ? client.get(target)
        : route.requiresOctetStream()
            ? client.octets(target, new byte[64])
            : client.post(target,
                route.path().equals(Routes.SECRET_IDS)
                    ? appRole(tenant, "")
                    : REQUEST_BODY.replace("PATH", root(tenant)).replace("NAME", tenant.isEmpty() ? "db" : tenant)
                        .replace("SEQUENCE", sequence)));
  }

  private static Query vault(Operation operation, String text) {
    String[] request = text.split(" ", 2);
    String body = request[0].equals("POST") ? "{\"data\":{\"v\":\"taken\"},\"max_versions\":9}" : "";
    return new Query(operation, text, (tenant, _, client) -> client.text(request[0],
        "/v1/secret/" + request[1].replace("FOLDER", tenant.isEmpty() ? root(tenant) : ""), body,
        "X-Vault-Namespace: " + tenant));
  }

  /** Transit requests. A response contains the canary whenever the request is allowed. */
  private List<Query> transit() {
    return Stream.of("ENCRYPT POST encrypt/KEY", "DECRYPT POST decrypt/KEY", "REWRAP POST rewrap/KEY",
        "PLAINTEXT_DATA_KEY POST datakey/plaintext/KEY", "READ GET keys/KEY", "LIST LIST keys",
        "MANAGE POST keys/KEY/rotate").map(text -> {
          String[] request = text.replace("/KEY", "/" + CANARY).split(" ");
          return new Query(Operation.of(TransitAction.valueOf(request[0])), text,
              (tenant, _, client) -> client.text(request[1], "/v1/transit/" + request[2],
                  request[1].equals("POST")
                      ? "{\"batch_input\":[{\"plaintext\":\"\",\"ciphertext\":\"" + ciphertexts.get(tenant)
                          + "\",\"reference\":\"" + CANARY + "\"}],\"" + CANARY + "\":1}"
                      : "",
                  "X-Vault-Namespace: " + tenant));
        }).toList();
  }

  private static String appRole(String tenant, String moreFields) {
    return "{\"tenant\":\"" + tenant + "\",\"issuer\":\"matrix-approle\",\"role\":\"web\"" + moreFields + "}";
  }

  private static String root(String tenant) {
    return tenant.isEmpty() ? "matrix/" : "tenants/" + tenant + "/";
  }

  private static Response ok(Response response) {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response;
  }

  private static String policy(String name, String path) {
    return "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^spiffe://.*$\",\"pathPattern\":\"" + path
        + "\",\"permissions\":[\"super\"]}";
  }

  @BeforeEach
  void tenants(TestCluster cluster) throws Exception {
    superuser = cluster.client(0, TestCluster.SUPERUSER);
    for (String tenant : CLOSED) {
      for (String name : List.of("db", CANARY)) {
        ok(superuser.post(SECRETS, "{\"path\":\"" + root(tenant) + name + "\",\"values\":{\"v\":\"" + CANARY + "\"}}"));
      }
    }
    for (String tenant : CLOSED) {
      ok(superuser.post(Routes.ISSUERS, """
          {"issuer":{"name":"matrix-approle","tenant":"%s","type":"approle","roles":[{"name":"web",
          "spiffeId":"/tenant/matrix-closed/web","appRole":{"roleId":"%s"}}]}}""".formatted(tenant, CANARY)));
      // Rejected if an earlier test has created it.
      superuser.post(Routes.SECRET_IDS,
          appRole(tenant, ",\"secretId\":\"matrix-secret-id-0\",\"metadata\":{\"v\":\"" + CANARY + "\"}"));
    }
    ok(cluster.client(0, SCOPES + "matrix-closed").post(POLICIES, policy(CANARY, "^nothing-there$")));
    ok(superuser.post(SECRETS, "{\"path\":\"" + root(OPEN) + "db\",\"values\":{\"v\":\"open\"}}"));
    ok(cluster.client(0, SCOPES + OPEN).post(POLICIES, policy("open", ".*(spike/system/transit/)?.*")));
  }

  /** Otherwise the identities of other tests would see its secrets. */
  @AfterEach
  void closeTheOpenTenant(TestCluster cluster) throws Exception {
    ok(cluster.client(0, SCOPES + OPEN).post(POLICIES + "?action=delete", "{\"id\":\"open\"}"));
  }

  /** The nightly run tries every role on every tenant. */
  private static final boolean NIGHTLY = Boolean.getBoolean("spike.chaos.nightly");

  /**
   * Identities of the open tenant, lookalikes of the closed tenant's, a plain workload, and a role without secret
   * access.
   */
  private static final List<String> CALLERS = List.of(SCOPES + OPEN, IDS + "/workload/any",
      IDS + "/tenant/" + OPEN + "/admin", SCOPES + OPEN + "/role/auditor", SCOPES + OPEN + "/part",
      SCOPES + "matrix-closed-archive", IDS + Role.LITE.path());

  /** Tokens of the open tenant's issuer, and a superuser's JWT-SVID that is restricted to yet another tenant. */
  private Map<String, String> tokens(TestCluster cluster) throws Exception {
    TestIssuer issuer = new TestIssuer();
    ok(superuser.post(Routes.ISSUERS, issuer.definition(OPEN, "matrix", """
        {"name":"default","spiffeId":"/tenant/matrix-open/workload/{sub}"},
        {"name":"pilot","spiffeId":"/spike/pilot/scope/tenants/matrix-open","boundClaims":{"sub":["app"]}}""")));
    RawHttps anonymous = cluster.tokenClient(0, "");
    return Map.of("a workload's token", TestIssuer.token(anonymous, OPEN, "matrix", "", issuer.jwt("app")),
        "a pilot's token", TestIssuer.token(anonymous, OPEN, "matrix", "pilot", issuer.jwt("app")),
        "a restricted superuser",
        cluster.authority().issueJwt(SpiffeId.parse(TestCluster.SUPERUSER), List.of(TestCluster.JWT_AUDIENCE)));
  }

  private static List<String> callers() {
    return NIGHTLY
        ? Stream.concat(CALLERS.stream(), Stream.of(Role.values())
            .filter(role -> !EnumSet.of(Role.SUPERUSER, Role.AUDITOR, Role.LITE).contains(role))
            .map(role -> IDS + role.path()))
            .toList()
        : CALLERS;
  }

  private static boolean shouldTry(String caller, Operation operation, String tenant) {
    return !isRoleOperation(caller, operation) && (NIGHTLY || !tenant.isEmpty() || CALLERS.indexOf(caller) < 2);
  }

  /** Whether the caller's role exists to perform this operation. */
  private static boolean isRoleOperation(String caller, Operation operation) {
    return caller.endsWith(Role.RECOVER.path())
        && EnumSet.of(Operation.OPERATOR_RECOVER, Operation.HOLDERS_LIST, Operation.HOLDERS_CHALLENGE,
            Operation.HOLDERS_CHANGE).contains(operation)
        || caller.endsWith(Role.RESTORE.path()) && operation == Operation.OPERATOR_RESTORE
        || caller.endsWith(Role.BOOTSTRAP.path()) && operation == Operation.BOOTSTRAP_VERIFY;
  }

  private Map<String, String> state() throws Exception {
    Map<String, String> state = new TreeMap<>();
    for (String tenant : CLOSED) {
      for (String name : List.of("db", CANARY)) {
        state.put(tenant + name, ok(superuser.post("/v1/store/secrets/metadata?action=get",
            "{\"path\":\"" + root(tenant) + name + "\"}")).body());
      }
    }
    for (String tenant : CLOSED) {
      state.put(tenant + " transit", VaultCalls
          .text(new TransitCaller(superuser, tenant).call(200, "GET keys/" + CANARY, ""), "data"));
      String secretIds = ok(superuser.post(Routes.SECRET_IDS + "?action=list", appRole(tenant, ""))).body();
      assertThat(secretIds).contains("\"v\":\"" + CANARY);
      state.put(tenant + " secret IDs", secretIds);
    }
    state.put("tenant", ok(superuser.post("/v1/tenants?action=get", "{\"name\":\"matrix-closed\"}")).body());
    state.put("cluster", String.valueOf(superuser.get("/health").status()));
    return state;
  }

  @Test
  void noCallerAccessesAnotherTenant(TestCluster cluster) throws Exception {
    String sequence = ok(superuser.post(SECRETS + "?action=get", "{\"path\":\"" + root("matrix-closed") + "db\"}"))
        .header("X-Spike-Position").substring(2);
    for (String tenant : CLOSED) {
      ciphertexts.put(tenant, new TransitCaller(superuser, tenant).encrypt(CANARY, CANARY));
      for (Query query : transit()) {
        assertThat(query.leak(tenant, sequence, superuser)).as("an allowed request shows the canary").isPresent();
      }
    }
    Map<String, String> before = state();
    List<Query> queries = Stream.concat(cluster.node(0).spikeApi().routes().stream()
        .filter(route -> route.operation() != Operation.WATCH).map(CrossTenantMatrixIT::spike),
        Stream.of(VAULT, transit(), APP_ROLE).flatMap(List::stream))
        .toList();
    Map<String, RawHttps> withTokens = new TreeMap<>();
    for (Map.Entry<String, String> token : tokens(cluster).entrySet()) {
      withTokens.put(token.getKey(), cluster.tokenClient(withTokens.size(), token.getValue()));
    }
    List<Future<Optional<String>>> cells = new ArrayList<>();
    // Send concurrently: a node records ten denials per caller and second individually, and aggregates the rest.
    try (ExecutorService all = Executors.newFixedThreadPool(CONCURRENCY)) {
      for (Query query : queries) {
        for (String tenant : query.operation == Operation.TOKEN_CHANGE ? List.<String>of() : CLOSED) {
          // Without a namespace these tokens reach their own tenant, where a transit response echoes the canary.
          if (tenant.isEmpty() && query.operation.auditName().startsWith("transit ")) {
            continue;
          }
          withTokens.forEach((caller, client) -> cells.add(all.submit(
              () -> query.leak(tenant, sequence, client).map(what -> caller + " of '" + tenant + "': " + what))));
        }
        for (String caller : callers()) {
          for (String tenant : CLOSED) {
            if (shouldTry(caller, query.operation, tenant)) {
              RawHttps client = cluster.client(cells.size() % 3, caller);
              cells.add(all.submit(() -> query.leak(tenant, sequence, client)
                  .map(what -> caller + " of '" + tenant + "': " + what)));
            }
          }
        }
      }
    }
    List<String> leaks = new ArrayList<>();
    for (Future<Optional<String>> cell : cells) {
      cell.get().ifPresent(leaks::add);
    }
    Set<Operation> tried = queries.stream().map(Query::operation).collect(Collectors.toCollection(TreeSet::new));
    System.out.println(
        "cross-tenant matrix: " + (callers().size() + withTokens.size()) + " callers, " + tried.size() + " operations, "
            + cells.size() + " cells tried, " + leaks.size() + " leaks");
    assertThat(leaks).isEmpty();
    assertThat(state()).as("the closed tenants are unchanged").isEqualTo(before);
    assertThat(cells).hasSizeGreaterThan(400);
  }

  /** Control case: malformed requests would show no leak either. */
  @Test
  void vaultRequestsSucceedInTenantThatAllowsEveryone(TestCluster cluster) throws Exception {
    for (Query query : VAULT) {
      assertThat(query.sender.send(OPEN, "", cluster.client(0, IDS + "/workload/any")).status()).as(query.text)
          .isIn(200, 204);
    }
  }

  @Test
  void watchReportsOnlyChangesOfTenantThatAllowsCaller(TestCluster cluster) throws Exception {
    try (RawHttps.Lines changes = cluster.client(0, IDS + "/workload/any").lines("/v1/watch")) {
      for (String path : List.of(root("matrix-closed") + CANARY, root("") + CANARY, root(OPEN) + "marker")) {
        ok(superuser.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"x\"}}"));
      }
      String line = "";
      while (!line.contains("marker")) {
        line = String.valueOf(changes.next());
        assertThat(line).doesNotContain(CANARY).isNotEqualTo("null");
      }
    }
  }
}
