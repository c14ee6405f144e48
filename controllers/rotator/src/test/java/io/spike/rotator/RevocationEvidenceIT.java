package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.DerivedKey;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.RotationVerification;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a revocation at one PostgreSQL server proves, while a second one keeps running. */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
class RevocationEvidenceIT extends DatabaseFixture {
  private final HeldPorts secondPorts = new HeldPorts();
  private TestDatabase second;

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.postgreSql(home, port);
  }

  @BeforeAll
  void startSecond(@TempDir Path home) throws Exception {
    second = startDatabase(home, secondPorts.next());
  }

  @AfterAll
  void stopSecond() throws Exception {
    try (secondPorts; TestDatabase _ = second) {
      // Closes whatever has started.
    }
  }

  private void defineAtSecond(String name, String admin, String path, String user) throws IOException {
    spike.defineTarget(name,
        "{kind: %s, url: '%s', admin: %s, secrets: {%s: [%s]}}".formatted(second.kind, second.url, admin, path, user));
  }

  /** Returns the ID of its incident. */
  private String leak(String path) {
    spike.settle(path);
    String id = spike.admin
        .call(IncidentEndpoints.OPEN_INCIDENT, new OpenIncidentRequest(path, "", null, null, "", "")).id();
    assertThat(states(id)).contains("exposed " + path);
    return id;
  }

  private List<String> states(String id) {
    return spike.incidentItems(id).stream().map(item -> item.state().wire() + " " + item.name()).toList();
  }

  @Test
  void revocationResolvesDerivedKeyButNotReusedPassword() throws Exception {
    String path = create("reused", "reused");
    Values reuse = new Values(Map.of("username", "reporter", "password", "first-reused"));
    database.createUser("reporter", "first-reused");
    spike.put("tenants/reused/report", reuse.byKey());
    spike.put("tenants/reused/app", Map.of("token", Values.randomText(24)));
    spike.admin.rotations().set(new SetRotationRequest(path, new RotationRule("reused", List.of("password"), "username",
        32, 0, 3600, null,
        List.of(new DerivedKey("app", "url", "postgres://{{username|url}}:{{password|url}}@db/shop"))), false));
    String id = leak(path);

    spike.rotate(path, true);
    spike.patch("tenants/reused/report", Map.of("password", Values.randomText(24)));

    assertThat(database.accepts(reuse)).isTrue();
    assertThat(states(id)).containsExactly("resolved " + path, "resolved tenants/reused/app",
        "replaced tenants/reused/report");
  }

  @Test
  void refusalAtAnotherServerIsNoEvidence() throws Exception {
    String path = create("moved", "moved");
    Values leaked = spike.read(path);
    String id = leak(path);
    second.createUser("moved", "first-moved");
    defineAtSecond("moved", ADMIN, path, "moved");
    spike.setRule(path, "moved", 3600);
    spike.settle(path);

    Rotation revoked = spike.rotate(path, true);

    assertThat(database.accepts(leaked)).isTrue();
    assertThat(states(id)).containsExactly("replaced " + path);
    assertThat(Objects.requireNonNull(revoked.verification()).warnings()).singleElement().asString()
        .contains("version 1 (moved) logged in before the target's address changed");
  }

  @Test
  void refusalOfPasswordThatNeverWorkedThereIsNoEvidence() throws Exception {
    String path = create("elsewhere", "elsewhere");
    database.execute("alter user elsewhere password 'another'");
    String id = leak(path);

    spike.rotate(path, true);

    assertThat(states(id)).containsExactly("replaced " + path);
  }

  @Test
  void passwordThatAnotherTargetAcceptsStaysExposed() throws Exception {
    String path = create("twice", "twice");
    second.createUser("twice", "first-twice");
    defineAtSecond("administered", path, "tenants/twice/other", "other");
    String id = leak(path);

    for (int attempt = 0; attempt < 2; attempt++) {
      spike.rotate(path, true);
      spike.settle(path);
      assertThat(states(id)).containsExactly("exposed " + path);
    }

    second.execute("alter user twice password 'another'");
    spike.rotate(path, true);
    assertThat(states(id)).containsExactly("resolved " + path);
    assertThat(spike.incidentItems(id).getFirst().detail()).endsWith("revoked at target twice");
  }

  @Test
  void refusedPasswordIsStillTriedAtAnotherTarget() throws Exception {
    String path = create("refused", "refused");
    second.createUser("refused", "first-refused");
    defineAtSecond("accepting", path, "tenants/refused/other", "accepting");
    String id = leak(path);
    database.execute("alter user refused password 'another'");
    spike.setRule(path, "refused", 7200);
    assertThat(Objects.requireNonNull(spike.settle(path).verification()).credentials())
        .extracting(PublishedCredential::state).containsExactly(PublishedCredential.State.REJECTED);

    spike.rotate(path, true);

    assertThat(states(id)).containsExactly("exposed " + path);
  }

  @Test
  void destroyedPasswordIsUnverifiedAtAnotherTarget() throws Exception {
    String path = create("gone", "gone");
    second.createUser("gone", "first-gone");
    defineAtSecond("untried", path, "tenants/gone/other", "untried");
    spike.settle(path);
    spike.rotate(path, true);
    spike.admin.destroy(path, List.of(1L));

    RotationVerification result = Objects.requireNonNull(spike.rotate(path, true).verification());

    assertThat(result.credentials().getFirst().state()).isEqualTo(PublishedCredential.State.REVOKED_UNVERIFIED);
    assertThat(result.warnings()).singleElement().asString().contains("version 1 (gone)", "other targets");
  }

  @Test
  void newPasswordFollowsRefusalAtAnotherTarget() throws Exception {
    String path = create("counted", "counted");
    second.createUser("counted", "another");
    defineAtSecond("counting", path, "tenants/counted/other", "counting");

    spike.rotate(path, true);

    assertThat(second.log().lines()).as("it is not a replica, so it refuses both")
        .filteredOn(line -> line.contains("authentication failed for user \"counted\"")).hasSize(2);
  }

  @Test
  void wordUnderUnknownKeyNeedsConfirmation() throws Exception {
    String path = create("doubtful", "doubtful");
    spike.patch(path, Map.of("standby", "sunflower"));
    String id = leak(path);

    spike.rotate(path, true);

    assertThat(states(id)).containsExactly("replaced " + path);
    assertThat(spike.incidentItems(id).getFirst().detail()).endsWith("are not credentials: standby");
  }
}
