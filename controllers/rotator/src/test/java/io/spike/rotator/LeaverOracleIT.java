package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.identity.ExternalTls;
import io.spike.identity.Tls;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays a leaver and a responder, and then asks SPIKE and PostgreSQL whether anything that she kept still works. */
@Tag("clients")
@Tag("nightly")
class LeaverOracleIT extends DatabaseFixture {

  private static final String SUPERUSER = "spiffe://spike.ist/spike/pilot/role/superuser";
  private static final int MAX_ROUNDS = 12;

  private enum Role {
    PILOT, READER, DEVELOPER, WORKLOAD, SUPERUSER
  }

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.postgreSql(home, port);
  }

  @BeforeAll
  void startController() throws Exception {
    spike.startController();
  }

  @Test
  void nothingThatSheKeptWorksOnceIncidentCloses() throws Exception {
    run(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14})
  void moreSeedsAgree(int seed) throws Exception {
    run(seed);
  }

  private void run(int seed) throws Exception {
    Map<String, String> environment = spike.environment;
    String address = Objects.requireNonNull(environment.get("VAULT_ADDR"));
    String name = "team" + seed;
    String workload = "spiffe://spike.ist/tenant/" + name + "/people/job";
    try (HttpClient plain = HttpClient.newBuilder().sslContext(ExternalTls.trusting(
        Files.readString(Path.of(Objects.requireNonNull(environment.get("VAULT_CACERT")))))).build();
        HttpClient superuser = clientOf(SUPERUSER);
        HttpClient job = clientOf(workload)) {
      // Neighboring seeds would otherwise start with similar numbers.
      Random random = new Random(new SplittableRandom(seed).nextLong());
      ApiSession anonymous = new ApiSession(plain, address, name, "");
      ApiSession admin = new ApiSession(superuser, address, name, "");
      Team team = new Team(name, this, anonymous, admin, random);
      Leaver ann = new Leaver(team, spike, anonymous, random);
      Role role = Role.values()[seed % Role.values().length];
      team.pilot.require(Routes.POLICIES, team.policy("people", "people/.*", role == Role.READER
          ? team.path("open/.*")
          : team.path("(open/.*|secret-id:approle/web|spike/system/transit/decrypt/config)"),
          role == Role.READER ? "'get','list'" : "'read','write','execute'"));
      switch (role) {
        case READER, DEVELOPER, PILOT -> ann.keepLogin(
            () -> anonymous.logIn(name, "sso", role == Role.PILOT ? "pilot" : "staff", team.provider.sign("ann")));
        case WORKLOAD ->
          ann.keepLogin(() -> new ApiSession(job, address, name, "").obtainToken("/v1/auth/cert/login", "")
              .map(session -> anonymous.withToken(session.token())));
        case SUPERUSER -> {
          admin.require(Routes.ISSUERS,
              team.provider.issuer("", name, "{'name':'default','boundClaims':{'sub':['root" + seed
                  + "']},'spiffeId':'/spike/pilot/role/superuser/{sub}'}"));
          ann.keepLogin(() -> anonymous.logIn("", name, "", team.provider.sign("root" + seed)));
        }
      }
      String subject = switch (role) {
        case READER, DEVELOPER, PILOT -> "tenants/" + name + "/sso:ann";
        case WORKLOAD -> workload;
        case SUPERUSER -> "root" + seed;
      };

      work(team, ann, random, seed % 2 == 1);
      IncidentResponder responder = new IncidentResponder(spike, team, subject, seed % 3 != 1);
      for (int round = 1; !responder.work(); round++) {
        assertThat(round).as("%s", String.join("\n", responder.history)).isLessThan(MAX_ROUNDS);
        for (int i = 0; i < 3; i++) {
          ann.perform(Leaver.Action.READ);
        }
        if (round <= 2) {
          team.actAtRandom();
        }
      }

      assertNothingWorks(team, ann, role + " " + ann.history + "\n" + String.join("\n", responder.history));
    }
  }

  private HttpClient clientOf(String id) throws Exception {
    return HttpClient.newBuilder().sslContext(Tls.client(spike.identityOf(id), _ -> true)).build();
  }

  /** An export makes every secret an item, which would hide the omission of a read. */
  private static void work(Team team, Leaver ann, Random random, boolean mayExport) throws Exception {
    List<Leaver.Action> actions = new ArrayList<>(List.of(Leaver.Action.values()));
    actions.addAll(Collections.nCopies(6, Leaver.Action.READ));
    actions.removeIf(action -> action == Leaver.Action.EXPORT && !mayExport);
    Collections.shuffle(actions, random);
    for (Leaver.Action action : actions) {
      ann.perform(action);
      team.actAtRandom();
    }
  }

  private void assertNothingWorks(Team team, Leaver ann, String context) throws Exception {
    assertThat(ann.passwords).as(context).isNotEmpty();
    assertThat(ann.passwords.stream().filter(database::accepts).map(each -> each.get("username"))).as(context)
        .isEmpty();
    ann.logInEverywhere();
    for (ApiSession session : ann.sessions) {
      assertThat(session.send("GET", "/v1/auth/token/lookup-self", "")).as(context).isEmpty();
    }
    ApiSession guest = ann.asGuest();
    for (String path : team.livePaths()) {
      assertThat(Leaver.read(guest, path, 0)).as(context).isEmpty();
      assertThat(Leaver.passwordsIn(spike.read(path))).as("%s after %s", path, context)
          .noneMatch(each -> ann.passwords.contains(each) && !team.destroyed.contains(each.get("username")));
    }
    // The responder's own work must not be what makes these fail.
    assertThat(Leaver.read(team.pilot, team.livePaths().stream().filter(path -> path.startsWith(team.path("")))
        .findFirst().orElseThrow(), 0)).isPresent();
  }
}
