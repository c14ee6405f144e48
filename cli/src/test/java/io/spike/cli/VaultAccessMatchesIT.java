package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.VaultMove.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generates mounts, roles and policies in a real Vault, imports them, and sends the same requests to both as each role.
 * Then changes both sides, and compares again. */
@ExtendWith(RealNexus.Shared.class)
@Tag("clients")
class VaultAccessMatchesIT {
  private static final long SEED = Long.getLong("spike.seed", 1);
  private static final List<String> SEGMENTS = List.of("ann", "app", "apps", "db");
  private static final List<String> CAPABILITIES = List.of("read", "read list", "read list", "list", "deny",
      "create update",
      "create read update delete list", "create read update patch delete list", "update", "read delete", "create");
  private static final Pattern LOSS = Pattern.compile("([a-z]+(?:, [a-z]+)*) on '([^']+)'");

  private final Random random = new Random(SEED);
  private final List<String> mounts = new ArrayList<>();
  private final List<String> generatedRules = new ArrayList<>();

  /** @param subjects how the report names its role and groups */
  private record Login(List<String> subjects, Function<Session, Optional<Session>> logIn) {}

  @Test
  void noRoleGainsAccessAndEachLossIsReported(RealNexus nexus, @TempDir Path directory) throws Exception {
    compare(SEED, nexus, "generated", directory);
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(SEED + 1, SEED + Long.getLong("spike.seeds", 30));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("nightly")
  void holdsForMoreSeedsAndInTheSystemTenant(long seed, @TempDir Path directory) throws Exception {
    try (RealNexus nexus = new RealNexus(directory)) {
      compare(seed, nexus, seed % 2 == 0 ? "" : "generated", directory);
    }
  }

  private void compare(long seed, RealNexus nexus, String tenant, Path directory) throws Exception {
    random.setSeed(new SplittableRandom(seed).nextLong());
    try (VaultMove move = new VaultMove(nexus, tenant, directory); TestProvider provider = new TestProvider()) {
      Set<String> secrets = generateSecrets(move);
      List<Login> logins = generateLogins(move, provider);
      ChangesAfterImport changes = new ChangesAfterImport(move, provider, random, secrets);
      Shell.Result imported = seed % 4 < 2 ? move.runAfterEarlierImport() : move.run();
      List<String> report = VaultMove.rows(imported, "notCarried");
      assertThat(report).noneMatch(row -> row.contains("rejected"));
      List<String> verified = VaultMove.rows(move.run("--verify"), "differences");
      assertThat(verified).as("%s", generatedRules).allMatch(row -> row.startsWith("narrower"));
      SoftAssertions softly = new SoftAssertions();
      int kept = 0;
      for (Login login : logins) {
        Set<String> there = allowed(move.vault, login, secrets);
        Set<String> here = allowed(move.spike, login, secrets);
        List<String> lost = there.stream().filter(request -> !here.contains(request)).toList();
        softly
            .assertThat(here.stream()
                .filter(request -> !SameRequests.isWithin(request, there) && !isOtherMountsFolder(request, here)))
            .as("seed %d: gained by %s under %s", seed, login.subjects, generatedRules).isEmpty();
        softly.assertThat(lost.stream().filter(request -> !isReported(request, login, report)))
            .as("seed %d: lost silently by %s under %s", seed, login.subjects, generatedRules).isEmpty();
        if (login.subjects.getFirst().contains("approle"))
          softly.assertThat(lost).filteredOn(request -> !request.matches("(list|create) .*"))
              .as("seed %d: --verify", seed)
              .allMatch(request -> verified.stream()
                  .anyMatch(row -> row.contains(login.subjects.getFirst() + " | " + request.split(" ", 2)[0])
                      && row.contains('"' + request.split(" ", 2)[1] + '"')));
        kept += there.size() - lost.size();
      }
      softly.assertThat(changes.findSilentGains()).as("seed %d: gained after the import", seed).isEmpty();
      softly.assertAll();
      assertThat(kept).isPositive();
    }
  }

  /** {@code secret/} shows all of a tenant, so also the folder of another mount in which the login sees names. */
  private static boolean isOtherMountsFolder(String request, Set<String> here) {
    return request.matches("list secret/metadata/(kv|team|old)/")
        && here.stream().anyMatch(each -> each.startsWith(request.replace("secret/metadata/", "")));
  }

  private static Set<String> allowed(Session administrator, Login login, Set<String> secrets) {
    Session session = login.logIn.apply(administrator)
        .orElseThrow(() -> new AssertionError(login.subjects + " at " + administrator.address()));
    Set<String> allowed = SameRequests.reads(session, secrets);
    allowed.addAll(SameRequests.changes(session, administrator, secrets));
    for (String key : List.of("ann", "app")) {
      Map.of("sops/encrypt/" + key, "{'plaintext':'aGk='}", "sops/keys/" + key + "/config",
          "{'min_decryption_version':1}").forEach((path, body) -> {
            if (SameRequests.isAllowed(session, "POST", path, body))
              allowed.add("update " + path);
          });
    }
    assertThat(session.send("POST", "secret/config", "{'max_versions':0}").statusCode() == 403
        || !administrator.address().getScheme().equals("https"))
        .as("no imported role changes the settings of all mounts").isTrue();
    return allowed;
  }

  private static boolean isReported(String request, Login login, List<String> report) {
    String[] parts = request.replaceFirst("/$", "").split(" ", 2);
    return report.stream().filter(row -> login.subjects.stream().anyMatch(subject -> row.contains(subject + " | ")))
        .filter(row -> !row.contains("other logins of") || login.subjects.contains("app:job"))
        .flatMap(row -> LOSS.matcher(row).results()).anyMatch(loss -> {
          String paths = loss.group(2).replaceAll("\\{\\{.*?}}", "+").replace("*", ".*").replace("+", "[^/]*");
          return loss.group(1).contains(parts[0]) && parts[1]
              .matches(parts[0].equals("list") && loss.group(2).contains("{{identity") ? paths + "/?[^/]*" : paths);
        });
  }

  private Set<String> generateSecrets(VaultMove move) {
    mounts.addAll(List.of("secret", "secret", random.nextBoolean() ? "kv" : "team/kv", "old"));
    move.mount(mounts.get(2), 2);
    move.mount("old", 1);
    move.vault.write("sys/mounts/sops", "{'type':'transit'}");
    Stream.of("ann", "app").forEach(key -> move.vault.write("sops/keys/" + key, "{'exportable':true}"));
    Set<String> secrets = new TreeSet<>();
    while (secrets.size() < 16) {
      String mount = pick(mounts);
      secrets.add(mount + (mount.equals("old") ? "/" : "/data/") + path(1 + random.nextInt(3), SEGMENTS));
    }
    secrets.forEach(move::put);
    return secrets;
  }

  private List<Login> generateLogins(VaultMove move, TestProvider provider) {
    List<Login> logins = new ArrayList<>();
    String roleName = "{{identity.entity.aliases." + move.accessor("approle") + ".metadata.role_name}}";
    for (String role : List.of("app", "db", "other")) {
      move.appRole(role, rules(role, 6, roleName, "{{identity.entity.metadata.team}}"));
      logins.add(new Login(List.of("role approle/" + role), side -> side.logInWithAppRole(role)));
    }
    move.policy("entity", rules("entity", 2, "{{identity.entity.name}}"));
    move.withAlias("entity", "{'name':'apps','metadata':{'team':'ann'},'policies':['entity']}", "approle", "db");
    String alias = "{{identity.entity.aliases." + move.authMethod("ci/jwt", "jwt", provider.staticConfig());
    move.withAlias("entity", "{'name':'db','policies':['entity']}", "ci/jwt", "app");
    move.externalGroup("ci/jwt", "dev", rules("dev", 3, alias + ".name}}"));
    move.policy("parent", rules("parent", 1));
    move.vault.write("identity/group",
        "{'name':'parent','policies':['parent'],'member_group_ids':['"
            + move.externalGroup("ci/jwt", "ops", rules("ops", 2)) + "']}");
    move.policy("people", rules("people", 5, alias + ".name}}", alias + ".metadata.team}}"));
    move.vault.write("auth/ci/jwt/role/people",
        "{'role_type':'jwt','user_claim':'sub','bound_audiences':'vault','groups_claim':'groups',"
            + "'claim_mappings':{'team':'team'},'token_policies':'people'}");
    new TreeMap<>(Map.of("ann", List.of("none"), "app", List.of("dev"), "db", List.of("dev", "ops"), "app@example.org",
        List.of("ops"), "app:job", List.of("ops"))).forEach((user, groups) -> {
          String jwt = provider.jwt(user, Map.of("groups", groups, "team", pick(SEGMENTS)));
          logins.add(new Login(
              Stream.concat(Stream.of("role ci/jwt/people", user), groups.stream().map(group -> "group " + group))
                  .toList(),
              side -> side.logIn("ci/jwt", "people", jwt)));
        });
    return logins;
  }

  private String[] rules(String policy, int count, String... templates) {
    List<String> segments = Stream.of(SEGMENTS, List.of("+", "+"), List.of(templates)).flatMap(List::stream).toList();
    List<String> rules = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String mount = pick(mounts);
      String kind = mount.equals("old")
          ? ""
          : pick(List.of("data/", "data/", "metadata/", "metadata/", "+/", "+/", "delete/", "undelete/", "destroy/"));
      String path = switch (random.nextInt(10)) {
        case 0, 1 -> mount + "/*";
        case 2 -> mount + "/" + kind + pick(List.of("*", "*", "", "ap*"));
        case 3 -> "sops/" + pick(List.of("*", "encrypt/*", "keys/+/config", "+/" + pick(segments)));
        default -> mount + "/" + kind + path(1 + random.nextInt(3) / 2, segments)
            + pick(List.of("", "", "/", "/*", "/*", "/*", "/a*"));
      };
      rules.add(path + " " + pick(CAPABILITIES));
    }
    generatedRules.add(policy + rules);
    return rules.toArray(String[]::new);
  }

  private String path(int length, List<String> segments) {
    return Stream.generate(() -> pick(segments)).limit(length).collect(Collectors.joining("/"));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
