package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what {@code spike access} says with real reads, for names that patterns and escapes could confuse. */
@Tag("slow")
class GrantsMatchRequestsIT {

  private static final List<String> PEOPLE = List.of("a.b@sso.test", "a-b@sso.test", "a+b@sso.test", "a_2bb@sso.test",
      "aa.b@sso.test",
      "\u0430.b@sso.test", "kim@sso.test", "\u212aim@sso.test", "Kim@exact.test", "kim@exact.test", "kim@account.test");
  private static final List<String> GROUPS = List.of("pay", "Pay", "p.y", "pay-leads", "pay:\u652f\u4ed8 (EU)");
  private static final List<String> SECRETS = List.of("a.b/db", "a-b/db", "a+b/db", "aab/db", "A.b/db", "\u0430.b/db",
      "a.b-admin/db", "a.b/db2",
      "a.b/db/old", "x/a.b/db", "(a|x)/[db]$", "{{me}}/\\E.*", "tenants/shop/a.b/db",
      "tenants/shop/tenants/shop-admin/db", "tenants/shop-admin/db");

  private record Grant(String subject, String path) {
    boolean covers(String secret) {
      return path.endsWith("/") ? secret.startsWith(path) : secret.equals(path);
    }
  }

  /** @param subjects the names that include this caller */
  private record Caller(String token, Set<String> subjects) {}

  @Test
  void grantsReachExactlyTheirSubjectsAndPaths(@TempDir Path data) throws Exception {
    check(data, 1, 25);
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void longHistories(long seed, @TempDir Path data) throws Exception {
    check(data, seed, 150);
  }

  private static void check(Path data, long seed, int rounds) throws Exception {
    Random random = new Random(seed);
    try (AccessFixture access = new AccessFixture(data)) {
      List<Caller> callers = setUp(access, random);
      List<String> subjects = callers.stream().flatMap(caller -> caller.subjects.stream()).distinct().sorted().toList();
      List<String> paths = SECRETS.stream().flatMap(secret -> IntStream.rangeClosed(1, secret.length())
          .filter(end -> end == secret.length() || secret.charAt(end - 1) == '/')
          .mapToObj(end -> secret.substring(0, end)))
          .filter(path -> !path.equals("tenants/")).distinct().toList();
      // A pattern that no revocation removes.
      access.run(0,
          "policy create --name pattern --spiffe-id-pattern ^spiffe://spike[.]ist/sso/[^/]+$ --path-pattern ^a[.]b/db[0-9]$ --permissions get");
      Grant pattern = new Grant("role:sso:default", "a.b/db2");
      List<Grant> grants = new ArrayList<>();
      Set<Integer> exitCodes = new TreeSet<>();
      for (int round = 0; round < rounds; round++) {
        Grant grant = new Grant(pick(random, subjects),
            grants.isEmpty() || random.nextInt(3) > 0 ? pick(random, paths) : pick(random, grants).path);
        AccessFixture.expect(0, access.nexus.shell().run("access", "grant", grant.subject, grant.path, "--as",
            pick(random, List.of("reader", "editor", "owner"))));
        grants.remove(grant);
        grants.add(grant);
        List<Grant> all = Stream.concat(grants.stream(), Stream.of(pattern)).toList();
        Caller holder = pick(random,
            callers.stream().filter(caller -> caller.subjects.contains(grant.subject)).toList());
        String covered = pick(random, SECRETS.stream().filter(grant::covers).toList());
        SECRETS.forEach(secret -> assertRead(access, holder, secret, all));
        callers.forEach(caller -> assertRead(access, caller, covered, all));
        if (grants.size() > 5)
          exitCodes.add(revoke(access, grants.remove(random.nextInt(grants.size())), callers));
      }
      assertThat(exitCodes).contains(ExitCode.OK, ExitCode.CHANGES);
    }
  }

  private static void assertRead(AccessFixture access, Caller caller, String secret, List<Grant> grants) {
    assertThat(access.canRead(caller.token, secret)).as("%s reads %s with %s", caller.subjects, secret, grants)
        .isEqualTo(grants.stream().anyMatch(grant -> caller.subjects.contains(grant.subject) && grant.covers(secret)));
  }

  private static int revoke(AccessFixture access, Grant grant, List<Caller> callers) {
    Shell.Result result = access.nexus.shell().run("access", "revoke", grant.subject, grant.path);
    boolean reads = callers.stream().filter(caller -> caller.subjects.contains(grant.subject))
        .anyMatch(
            caller -> SECRETS.stream().filter(grant::covers).anyMatch(secret -> access.canRead(caller.token, secret)));
    assertThat(result.out()).startsWith("Revoked");
    assertThat(result.exitCode()).as("%s: %s", grant, result).isIn(reads ? ExitCode.CHANGES : ExitCode.OK,
        ExitCode.INCOMPLETE);
    return result.exitCode();
  }

  private static List<Caller> setUp(AccessFixture access, Random random) throws Exception {
    access.put(SECRETS.toArray(String[]::new));
    access.apply(access.peopleIssuer("sso", "{email|lower|escape}", ""),
        access.peopleIssuer("exact", "{email|escape}", ""),
        access.peopleIssuer("account", "{sub|escape}", ""),
        access.issuer(
            "name: pods, roles: [{name: default, spiffeId: '/ns/{/kubernetes.io/namespace}/sa/{/kubernetes.io/serviceaccount/name}'}]"),
        access.issuer(
            "name: ci, roles: [{name: a.b, spiffeId: /ci/a.b, boundClaims: {job: [a.b]}}, {name: a-b, spiffeId: '/ci/{job}', boundClaims: {job: [a-b, c]}}]"));
    List<Caller> callers = new ArrayList<>();
    for (String address : PEOPLE) {
      String issuer = address.replaceAll(".*@|\\.test", "");
      String group = pick(random, GROUPS);
      callers.add(new Caller(access.logIn(address, group),
          Set.of(address, "group:" + issuer + ":" + group, "role:" + issuer + ":default")));
    }
    for (String name : List.of("a.b", "a-b")) {
      callers
          .add(
              new Caller(
                  access.logIn("", "pods", "default",
                      Map.of("sub", "system:serviceaccount:web:" + name, "kubernetes.io",
                          Map.of("namespace", "web", "serviceaccount", Map.of("name", name)))),
                  Set.of("serviceaccount:web:" + name)));
      callers
          .add(new Caller(access.logIn("", "ci", name, Map.of("sub", "run", "job", name)), Set.of("role:ci:" + name)));
    }
    return callers;
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
