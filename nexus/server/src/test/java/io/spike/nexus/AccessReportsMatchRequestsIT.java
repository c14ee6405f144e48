package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ExplainAnswer;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.WhoCanAnswer;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.nexus.RandomAccessSetup.Caller;
import io.spike.nexus.RandomAccessSetup.Policy;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares explain, who-can and simulate with real requests after every step of a random history. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class AccessReportsMatchRequestsIT {

  private static final List<String> ACTIONS = List.of("read", "metadata", "list", "put", "write", "get", "delete",
      "undelete");

  /** In rising order of access. */
  private enum Outcome {
    DENIED,
    /** Failed because of a tenant's state or the secret's validity period. */
    UNAVAILABLE, SUCCEEDED
  }

  /** The best outcome of each SPIFFE ID. */
  private record Observation(String path, String action, Map<String, Outcome> outcomes, List<Caller> succeeded,
      String position) {}

  private final TestCluster cluster;

  AccessReportsMatchRequestsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void reportsMatchRequests() throws Exception {
    run(Long.getLong("spike.seed", 1), 15);
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(longs = {101, 102, 103})
  void reportsMatchRequestsOverLongHistories(long seed) throws Exception {
    run(seed, 100);
  }

  private void run(long seed, int steps) throws Exception {
    Random random = new Random(seed);
    RandomAccessSetup setup = new RandomAccessSetup(cluster, seed, random);
    try {
      List<Observation> history = new ArrayList<>();
      for (int step = 0; step < steps; step++) {
        String where = "seed " + seed + ", step " + step;
        setup.change();
        String path = setup.randomPath();
        String tenant = TenantPath.parse(path).tenant();
        Observation before = observe(setup, path, "read");
        check(setup, before, where);
        check(setup, observe(setup, setup.randomPath(), setup.draw(ACTIONS)), where);
        if (setup.isServing(tenant)) {
          history.add(before);
          Policy change = setup.randomPolicy(setup.pick(List.of("", tenant)));
          // A simulation has to wait for the records of denied requests.
          if (history.size() % 3 == 0) {
            checkSimulation(setup, change, before, where);
          } else {
            setup.write(change);
          }
        }
        if (!history.isEmpty() && !setup.hasSealedTenant()) {
          Observation past = setup.pick(history);
          check(setup, past, where + ", as of " + past.position, Headers.AS_OF + ": " + past.position);
        }
      }
    } finally {
      setup.cleanUp();
    }
  }

  private Observation observe(RandomAccessSetup setup, String path, String action) throws Exception {
    Map<String, Outcome> outcomes = new TreeMap<>();
    List<Caller> succeeded = new ArrayList<>();
    for (Caller caller : setup.callers) {
      Outcome outcome = request(caller.client, path, action);
      outcomes.merge(caller.id, outcome, BinaryOperator.maxBy(Comparator.naturalOrder()));
      if (outcome == Outcome.SUCCEEDED) {
        succeeded.add(caller);
      }
    }
    return new Observation(path, action, outcomes, succeeded,
        setup.admin.ok(SecretEndpoints.SECRET_NAMES.target(), "{'prefix':'no/such/folder/'}").header(Headers.POSITION));
  }

  private static Outcome request(AuditCaller client, String path, String action) throws Exception {
    String secret = "{'path':'" + path + "'";
    RawHttps.Response response = switch (action) {
      case "read", "get" -> client.post(SecretEndpoints.GET_SECRET.target(), secret + "}");
      case "metadata" -> client.post(SecretEndpoints.METADATA.target(), secret + "}");
      case "list" -> client.post(SecretEndpoints.SECRET_NAMES.target(), "{'prefix':'" + path + "','deep':true}");
      case "put" -> client.post(Routes.SECRETS, secret + ",'values':{'key':'value'}}");
      case "write" -> client.post(SecretEndpoints.DESTROY_SECRET.target(), secret + ",'versions':[999999]}");
      case "delete" -> client.post(SecretEndpoints.DELETE_SECRET.target(), secret + ",'versions':[999999]}");
      default -> client.post(SecretEndpoints.UNDELETE_SECRET.target(), secret + ",'versions':[0]}");
    };
    // The version does not exist, which only an authorized caller learns.
    if (response.status() == 200
        || (response.status() == 404 && List.of("write", "delete", "undelete").contains(action))) {
      return !action.equals("list") || response.body().contains(path) ? Outcome.SUCCEEDED : Outcome.DENIED;
    }
    if (response.status() == 401) {
      return Outcome.DENIED;
    }
    assertThat(response.body()).as("%s %s", action, path).containsAnyOf("suspended", "sealed", "secret_expired");
    return Outcome.UNAVAILABLE;
  }

  private void check(RandomAccessSetup setup, Observation real, String where, String... headers) throws Exception {
    String question = "'path':'" + real.path + "','action':'" + real.action + "'}";
    WhoCanAnswer whoCan = report(AuditEndpoints.AUDIT_WHO_CAN, "{" + question, headers);
    Set<String> listed = whoCan.identities().stream().filter(able -> !able.policy().contains("(only "))
        .map(WhoCanAnswer.Able::actor).collect(Collectors.toSet());
    if (real.action.endsWith("delete")) {
      assertThat(report(AuditEndpoints.AUDIT_WHO_CAN, "{'path':'" + real.path + "','action':'write'}", headers)
          .identities()).as("who-can write, %s", where).extracting(WhoCanAnswer.Able::actor).containsAll(listed);
    }
    for (Map.Entry<String, Outcome> each : real.outcomes.entrySet()) {
      String id = each.getKey();
      String description = where + ": " + id + " " + real.action + " " + real.path + " " + each.getValue();
      ExplainAnswer explained = report(PolicyEndpoints.EXPLAIN, "{'spiffeid':'" + id + "'," + question, headers);
      assertThat(explained.allowed()).as("explain, %s: %s", description, explained.credentials() + explained.reason())
          .isEqualTo(each.getValue() == Outcome.SUCCEEDED);
      assertThat(listed.contains(id) && whoCan.unavailable().isEmpty()).as("who-can, %s", description)
          .isEqualTo(each.getValue() == Outcome.SUCCEEDED);
      // A listing hides a name both for a denial and for a tenant that is not serving.
      if (each.getValue() == Outcome.DENIED && !real.action.equals("list")) {
        assertThat(listed).as("who-can, %s", description).doesNotContain(id);
      }
    }
    for (Caller caller : real.succeeded) {
      RandomAccessSetup.Login login = caller.login;
      if (login != null) {
        assertThat(whoCan.roles()).as("roles, %s: %s %s", where, real.action, real.path)
            .extracting(role -> role.issuer() + " " + role.role())
            .contains(setup.qualifiedIssuer(login.tenant()) + " " + login.role());
      }
    }
  }

  /** Makes the change, and simulates undoing it: by then every caller has made the request. */
  private void checkSimulation(RandomAccessSetup setup, Policy change, Observation before, String where)
      throws Exception {
    Policy old = setup.current(change.tenant(), change.name());
    Instant since = Instant.now();
    setup.write(change);
    Observation after = observe(setup, before.path, "read");
    Set<String> expected = new TreeSet<>();
    Set<String> comparable = new TreeSet<>();
    for (Caller caller : setup.callers) {
      if (before.outcomes.get(caller.id) != Outcome.UNAVAILABLE
          && after.outcomes.get(caller.id) != Outcome.UNAVAILABLE) {
        comparable.add(caller.id);
        if (before.succeeded.contains(caller) != after.succeeded.contains(caller)) {
          expected.add((before.succeeded.contains(caller) ? "+" : "-") + caller.id);
        }
      }
    }
    String request = "{'since':'" + since + "',"
        + (old.json() == null ? "'deleted':['" + old.name() + "']}" : "'policies':[" + old.json() + "]}");
    // Denials above a rate limit reach the log a moment later.
    Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(PeopleFixture
            .call(setup.owner(change.tenant()), PolicyEndpoints.SIMULATE_POLICIES, request).effects().stream()
            .filter(effect -> effect.path().equals(before.path) && effect.operation().equals("secret get")
                && comparable.contains(effect.actor()))
            .map(effect -> (effect.gains() ? "+" : "-") + effect.actor()).collect(Collectors.toSet()))
            .as("simulate, %s: %s from %s to %s", where, before.path, change, old).isEqualTo(expected));
  }

  /** From another node than the one that served the requests. */
  private <R> R report(Endpoint<?, R> endpoint, String body, String... headers) throws Exception {
    RawHttps.Response response = cluster.client(2, TestCluster.SUPERUSER).post(endpoint.target(),
        body.replace('\'', '"'), headers);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return endpoint.responseCodec().decode(response.bytes());
  }
}
