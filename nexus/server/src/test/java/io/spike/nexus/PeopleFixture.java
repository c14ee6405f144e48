package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ExplainAnswer;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.SimulateAnswer;
import io.spike.api.WhoCanAnswer;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.PolicyEndpoints;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/** A tenant with the secrets {@code pay/db} and {@code web/db}, and a system issuer of the same name that has groups. */
final class PeopleFixture {

  final String name;
  final AuditCaller admin;
  final AuditCaller pilot;
  final TestIssuer issuer = new TestIssuer();
  private final TestCluster cluster;

  PeopleFixture(TestCluster cluster, String name) throws Exception {
    this.cluster = cluster;
    this.name = name;
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    pilot = new AuditCaller(cluster, AuditCaller.SCOPED + name);
    admin.put(path("pay/db"), "{'password':'p'}");
    admin.put(path("web/db"), "{'password':'w'}");
    trust("");
  }

  /** Creates the issuer in a tenant, or for "" as a system issuer. */
  void trust(String tenant) throws Exception {
    admin.ok(Routes.ISSUERS, issuer.definition(tenant, name,
        "{'name':'default','groupsClaim':'groups','tokenCreation':'allow',"
            + "'spiffeId':'/tenant/" + name + "/people/{sub|lower|escape}'}"));
  }

  void deleteIssuer() throws Exception {
    admin.ok(Routes.ISSUERS + "?action=delete", "{'name':'" + name + "'}");
  }

  String path(String inTenant) {
    return "tenants/" + name + "/" + inTenant;
  }

  String id(String person) {
    return "spiffe://spike.ist/tenant/" + name + "/people/" + EscapedIds.escape(person);
  }

  static String policy(String name, String grantee, String pathPattern, String permission) {
    return "{'name':'%s','spiffeidPattern':'%s','pathPattern':'%s','permissions':['%s']}".formatted(name, grantee,
        pathPattern, permission);
  }

  static String excluding(String policy, String pattern) {
    return "{'excludePatterns':['" + pattern + "']," + policy.substring(1);
  }

  /** Gives each group of the system issuer all permissions on the folder of its name. */
  void grant(String... groups) throws Exception {
    for (String group : groups) {
      pilot.ok(Routes.POLICIES, policy(group, "group:" + name + ":" + group, "^" + group + "/.*$", "super"));
    }
  }

  String jwt(String person, Duration age, String... groups) throws Exception {
    return issuer.sign(
        TestIssuer.claims(person).issueTime(Date.from(Instant.now().minus(age))).claim("groups", List.of(groups)));
  }

  RawHttps.Response tryLogIn(String jwt) throws Exception {
    return TestIssuer.login(cluster.tokenClient(1, ""), name, name, "", jwt);
  }

  /** Logs in at one node, and sends requests to another. */
  AuditCaller logIn(String person, Duration age, String... groups) throws Exception {
    return withToken(TestIssuer.token(cluster.tokenClient(1, ""), name, name, "", jwt(person, age, groups)));
  }

  AuditCaller logIn(String person, String... groups) throws Exception {
    return logIn(person, Duration.ZERO, groups);
  }

  AuditCaller withToken(String token) throws Exception {
    return new AuditCaller(cluster, cluster.tokenClient(0, token));
  }

  RawHttps.Response get(AuditCaller caller, String inTenant) throws Exception {
    return caller.post(Routes.SECRETS + "?action=get", "{'path':'" + path(inTenant) + "'}");
  }

  static <R> R call(AuditCaller caller, Endpoint<?, R> endpoint, String body) throws Exception {
    return caller.call(endpoint.target(), body, endpoint.responseCodec());
  }

  ExplainAnswer explain(String id, String inTenant) throws Exception {
    return call(admin, PolicyEndpoints.EXPLAIN,
        "{'spiffeid':'" + id + "','path':'" + path(inTenant) + "','action':'read'}");
  }

  WhoCanAnswer whoCan(String inTenant) throws Exception {
    return call(pilot, AuditEndpoints.AUDIT_WHO_CAN, "{'path':'" + path(inTenant) + "'}");
  }

  SimulateAnswer simulateWithout(String policy) throws Exception {
    return call(pilot, PolicyEndpoints.SIMULATE_POLICIES,
        "{'deleted':['" + policy + "'],'since':'2020-01-01T00:00:00Z'}");
  }

  List<String> rotationDebt(String id) throws Exception {
    return pilot.uses("{}").uses().stream().filter(use -> use.actor().equals(id)).map(SecretUse::path).toList();
  }

  /** The real request, and the reports about a caller who has read the secret before, must agree. */
  void assertAccess(AuditCaller caller, String id, String inTenant, boolean isAllowed) throws Exception {
    assertThat(get(caller, inTenant).status()).as("request").isEqualTo(isAllowed ? 200 : 401);
    assertThat(explain(id, inTenant).allowed()).as("explain").isEqualTo(isAllowed);
    assertThat(whoCan(inTenant).identities().stream().anyMatch(able -> able.actor().equals(id))).as("who-can")
        .isEqualTo(isAllowed);
    assertThat(rotationDebt(id).contains(path(inTenant))).as("rotation-debt").isEqualTo(!isAllowed);
  }
}
