package io.spike.nexus;

import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Two tenants with secrets, issuers and callers of every kind, and random changes to what decides their requests. */
final class RandomAccessSetup {

  private static final String DOMAIN = "spiffe://spike.ist";
  private static final List<String> SECRETS = List.of("pay/db", "web/db", "ann/key", "pay/bound", "web/expired");
  private static final List<String> GROUPS = List.of("pay", "web");
  private static final List<String> PERMISSIONS = List.of("read", "read", "read", "write", "put", "list", "metadata",
      "super", "get", "get", "delete", "undelete");

  final AuditCaller admin;
  final List<Caller> callers = new ArrayList<>();

  private final TestCluster cluster;
  private final Random random;
  private final String name;
  private final List<String> tenants;
  private final TestIssuer provider = new TestIssuer();
  private final Map<String, Map<String, String>> rolesByIssuerTenant = new TreeMap<>();
  private final Map<String, Policy> policies = new TreeMap<>();
  /** Each entry undoes a change, and is keyed by it. */
  private final Map<String, Step> reversals = new LinkedHashMap<>();

  private final Map<List<?>, Deque<Integer>> undrawn = new HashMap<>();

  private enum Change {
    SUSPEND, SEAL, CLOSE, BREAK_GLASS, BLOCK, ROLE
  }

  interface Step {
    void run() throws Exception;
  }

  /** @param tenant empty for the system tenant; {@code json} is null if it does not exist */
  record Policy(String tenant, String name, @Nullable String json) {}

  /** @param tenant the issuer's */
  record Login(String tenant, String role, String subject) {}

  /** One credential; several can have the same ID. */
  static final class Caller {
    final String id;
    final @Nullable Login login;
    AuditCaller client;

    Caller(String id, @Nullable Login login, AuditCaller client) {
      this.id = id;
      this.login = login;
      this.client = client;
    }
  }

  RandomAccessSetup(TestCluster cluster, long seed, Random random) throws Exception {
    this.cluster = cluster;
    this.random = random;
    this.name = "decide" + seed;
    this.tenants = List.of(name + "a", name + "b");
    this.admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    String a = tenants.getFirst();
    String b = tenants.getLast();
    for (String tenant : tenants) {
      for (String secret : SECRETS) {
        admin.put("tenants/" + tenant + "/" + secret, "{'key':'value'}");
      }
      setAttributes(tenant, "web/expired", "{'expirationDate':'2020-01-01T00:00:00Z'}");
      setAttributes(tenant, "pay/bound", "{'type':'workload','spiffeId':'" + DOMAIN + "/tenant/" + a
          + pick(List.of("/people/ann", "/staff/cy", "/apps/web")) + "'}");
      admin.ok("/v1/audit/recording", "{'tenant':'" + tenant + "','mode':'strict'}");
      rolesByIssuerTenant.put(tenant,
          new TreeMap<>(Map.of("staff", "'groupsClaim':'groups','spiffeId':'/tenant/" + tenant + "/staff/{sub}'")));
    }
    rolesOf(a).put("lead",
        "'boundClaims':{'sub':['lee']},'spiffeId':'/spike/pilot/scope/tenants/" + a + "/role/pilot/{sub}'");
    rolesByIssuerTenant.put("", new TreeMap<>(Map.of(
        "people", "'groupsClaim':'groups','spiffeId':'/tenant/" + a + "/people/{sub}'",
        "pay", "'boundClaims':{'sub':['pay']},'spiffeId':'/tenant/" + a + "/apps/{sub}'",
        "web", "'boundClaims':{'sub':['web']},'spiffeId':'/tenant/" + a + "/apps/{sub}'",
        "admin", "'boundClaims':{'sub':['" + name + "']},'spiffeId':'/spike/pilot/role/superuser/{sub}'")));
    for (String tenant : rolesByIssuerTenant.keySet()) {
      writeIssuer(admin, tenant);
    }
    for (String path : List.of("/tenant/" + a + "/apps/web", "/tenant/" + b + "/apps/pay",
        "/spike/pilot/role/superuser",
        "/spike/pilot/role/auditor", "/spike/pilot/scope/tenants/" + a, "/spike/pilot/scope/tenants/" + b + "/pay",
        "/spike/pilot/scope/tenants/" + a + "/role/auditor")) {
      callers.add(new Caller(DOMAIN + path, null, new AuditCaller(cluster, DOMAIN + path)));
    }
    addLogin("/tenant/" + a + "/people/", new Login("", "people", "ann"));
    addLogin("/tenant/" + a + "/people/", new Login("", "people", "bob"));
    addLogin("/tenant/" + a + "/apps/", new Login("", "pay", "pay"));
    addLogin("/tenant/" + a + "/apps/", new Login("", "web", "web"));
    addLogin("/spike/pilot/role/superuser/", new Login("", "admin", name));
    addLogin("/tenant/" + a + "/staff/", new Login(a, "staff", "cy"));
    addLogin("/tenant/" + b + "/staff/", new Login(b, "staff", "ann"));
    addLogin("/spike/pilot/scope/tenants/" + a + "/role/pilot/", new Login(a, "lead", "lee"));
    for (Caller caller : callers) {
      // Makes each credential known, whether the request is allowed or not.
      caller.client.post(SecretEndpoints.GET_SECRET.target(), "{'path':'tenants/" + a + "/pay/db'}");
    }
    for (int i = 0; i < 12; i++) {
      write(randomPolicy(pick(List.of("", a, b))));
    }
  }

  private void setAttributes(String tenant, String secret, String attributes) throws Exception {
    admin.ok(SecretEndpoints.WRITE_TYPED.target(),
        "{'path':'tenants/" + tenant + "/" + secret + "','attributes':" + attributes + "}");
  }

  private void addLogin(String idPrefix, Login login) throws Exception {
    callers.add(new Caller(DOMAIN + idPrefix + login.subject, login, logIn(login).orElseThrow()));
  }

  private Optional<AuditCaller> logIn(Login login) throws Exception {
    RawHttps.Response response = TestIssuer.login(cluster.tokenClient(1, ""), login.tenant, name, login.role,
        provider.sign(TestIssuer.claims(login.subject).issueTime(new Date()).claim("groups",
            GROUPS.stream().filter(_ -> random.nextBoolean()).toList())));
    return response.status() == 200
        ? Optional.of(new AuditCaller(cluster, cluster.tokenClient(0, VaultCalls.text(response, "token"))))
        : Optional.empty();
  }

  /** Reports answer for an identity and not for one token, so everyone who can get a new token does. */
  private void logInAgain() throws Exception {
    for (Caller caller : callers) {
      if (caller.login != null) {
        caller.client = logIn(caller.login).orElse(caller.client);
      }
    }
  }

  /** Pilots own their issuers and policies, which operators cannot change in a closed tenant. */
  AuditCaller owner(String tenant) {
    return tenant.isEmpty() ? admin : new AuditCaller(cluster, AuditCaller.SCOPED + tenant);
  }

  private void writeIssuer(AuditCaller writer, String tenant) throws Exception {
    writer.ok(Routes.ISSUERS, provider.definition(tenant, name, rolesOf(tenant).entrySet().stream()
        .map(role -> "{'name':'" + role.getKey() + "'," + role.getValue() + "}").collect(Collectors.joining(","))));
  }

  private Map<String, String> rolesOf(String tenant) {
    return Objects.requireNonNull(rolesByIssuerTenant.get(tenant));
  }

  String qualifiedIssuer(String tenant) {
    return (tenant.isEmpty() ? "" : "tenants/" + tenant + "/") + name;
  }

  /** In a tenant that is not serving, if there is one. */
  String randomPath() {
    String tenant = tenants.stream().filter(each -> !isServing(each)).findFirst()
        .orElseGet(() -> pick(List.of(tenants.getFirst(), tenants.getFirst(), tenants.getLast())));
    return "tenants/" + tenant + "/" + draw(SECRETS);
  }

  boolean hasSealedTenant() {
    return tenants.stream().anyMatch(this::isSealed);
  }

  private boolean isSealed(String tenant) {
    return reversals.containsKey("seal " + tenant);
  }

  boolean isServing(String tenant) {
    return !isSealed(tenant) && !reversals.containsKey("suspend " + tenant);
  }

  /** A new text for one of a few names, or its deletion. */
  Policy randomPolicy(String tenant) {
    String policyName = name + "-" + random.nextInt(3);
    if (current(tenant, policyName).json != null && random.nextInt(4) == 0) {
      return new Policy(tenant, policyName, null);
    }
    String ids = "^spiffe://spike[.]ist/tenant/" + name;
    boolean isOwnFolder = random.nextInt(6) == 0;
    String root = "^tenants/" + (!tenant.isEmpty() ? tenant : isOwnFolder ? pick(tenants) : name + "[ab]") + "/";
    String grantee = isOwnFolder
        ? ids + "[ab]/[a-z]+/(?P<who>[^/]+)$"
        : pick(List.of(ids + "a/.*$", ids + "[ab]/staff/[^/]+$", ids + "a/(people/ann|apps/pay)$", ids + "b/.*$",
            "group:" + qualifiedIssuer("") + ":" + pick(GROUPS),
            "group:" + qualifiedIssuer(pick(tenants)) + ":" + pick(GROUPS)));
    String paths = isOwnFolder ? "{{who}}/.*$" : pick(List.of(".*$", ".*$", "pay/.*$", "web/.*$"));
    String json = PeopleFixture.policy(policyName, grantee, root + paths, pick(PERMISSIONS));
    // An exclusion must match some of the policy's paths.
    List<String> exclusions = List.of(paths.startsWith("web") ? paths : "pay/.*$", "[^/]+/db$",
        paths.startsWith("pay") ? "(ann|pay)/" : "(ann|web)/");
    return new Policy(tenant, policyName, random.nextBoolean()
        ? PeopleFixture.excluding(json, root + pick(exclusions))
        : "{'removeExclusions':true," + json.substring(1));
  }

  Policy current(String tenant, String policyName) {
    return policies.getOrDefault(tenant + "/" + policyName, new Policy(tenant, policyName, null));
  }

  void write(Policy policy) throws Exception {
    if (policy.json == null) {
      owner(policy.tenant).ok(PolicyEndpoints.DELETE_POLICY.target(), "{'id':'" + policy.name + "'}");
    } else {
      owner(policy.tenant).ok(Routes.POLICIES, policy.json);
    }
    policies.put(policy.tenant + "/" + policy.name, policy);
  }

  /** Changes a tenant's state or an issuer, or undoes such a change. */
  void change() throws Exception {
    String tenant = pick(tenants);
    String key = tenants.stream().filter(each -> !isServing(each)).findFirst()
        .map(each -> (isSealed(each) ? "seal " : "suspend ") + each).orElse(null);
    if (key != null) {
      // Most other changes need a serving tenant.
      Objects.requireNonNull(reversals.remove(key)).run();
    } else {
      Login login = pick(callers.stream().map(caller -> caller.login).filter(Objects::nonNull)
          // Only a superuser can change a role that yields pilots, and a closed tenant shuts it out.
          .filter(each -> !each.role.equals("lead")).toList());
      switch (draw(List.of(Change.values()))) {
        case SUSPEND ->
          toggle("suspend " + tenant, () -> admin.tenant("suspend", tenant), () -> admin.tenant("resume", tenant));
        case SEAL -> toggle("seal " + tenant, () -> admin.tenant("seal", tenant), () -> admin.tenant("unseal", tenant));
        case CLOSE -> toggle("close " + tenant, () -> owner(tenant).tenant("close", tenant),
            () -> owner(tenant).tenant("open", tenant));
        case BREAK_GLASS -> admin.post(Routes.TENANT_GRANTS,
            "{'name':'" + tenant + "','reason':'test','seconds':" + pick(List.of(0, 3600)) + "}");
        case BLOCK -> {
          // Likewise, only a superuser can unblock a login of an issuer that has such a role.
          if (rolesOf(login.tenant).containsKey("lead")) {
            toggleRole(login);
          } else {
            toggleBlock(login);
          }
        }
        case ROLE -> toggleRole(login);
      }
    }
    logInAgain();
  }

  private void toggle(String key, Step change, Step reversal) throws Exception {
    Step pending = reversals.remove(key);
    if (pending == null) {
      change.run();
      reversals.put(key, reversal);
    } else {
      pending.run();
    }
  }

  private void toggleBlock(Login login) throws Exception {
    String body = "{'tenant':'" + login.tenant + "','issuer':'" + name + "','subject':'" + login.subject + "'}";
    toggle("block " + login, () -> owner(login.tenant).ok(AuthEndpoints.BLOCK_LOGIN.target(), body),
        () -> owner(login.tenant).ok(AuthEndpoints.UNBLOCK_LOGIN.target(), body));
  }

  private void toggleRole(Login login) throws Exception {
    Map<String, String> roles = rolesOf(login.tenant);
    String definition = roles.get(login.role);
    toggle("remove " + login.tenant + " " + login.role, () -> {
      roles.remove(login.role);
      writeIssuer(owner(login.tenant), login.tenant);
    }, () -> {
      roles.put(login.role, definition);
      writeIssuer(owner(login.tenant), login.tenant);
    });
  }

  /** Leaves no sealed tenant or system issuer in the shared cluster. */
  void cleanUp() throws Exception {
    for (String tenant : tenants) {
      if (isSealed(tenant)) {
        admin.tenant("unseal", tenant);
      }
    }
    admin.ok(Routes.ISSUERS + "?action=delete", "{'name':'" + name + "'}");
    for (Policy policy : List.copyOf(policies.values())) {
      if (policy.tenant.isEmpty() && policy.json != null) {
        write(new Policy("", policy.name, null));
      }
    }
  }

  /** Picks without replacement, so that a short history covers every choice. */
  <T> T draw(List<T> choices) {
    Deque<Integer> left = undrawn.computeIfAbsent(choices, _ -> new ArrayDeque<>());
    if (left.isEmpty()) {
      random.ints(0, choices.size()).distinct().limit(choices.size()).forEach(left::add);
    }
    return choices.get(left.remove());
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
