package io.spike.cli;

import static io.spike.cli.AccessFixture.expect;
import static io.spike.testkit.InProcessCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.spike.api.ErrorCause;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import io.spike.api.Reason;
import io.spike.api.SecretUse;
import io.spike.client.AppRoleLogin;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.SpikeException.Kind;
import io.spike.identity.TrustBundle;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** How long the server lets a client keep an offline copy, and what investigations show of it. */
@ExtendWith(RealNexus.Shared.class)
class OfflineCopyDeclarationIT {

  private static final Duration WEEK = Duration.ofDays(7);
  private static int tenants;

  private final RealNexus nexus;
  private final String tenant = "offline" + tenants++;
  private final String folder = "tenants/" + tenant + "/";
  private final String db = folder + "db";
  private final String id = "spiffe://spike.ist/" + tenant;
  private final SpikeClient app;

  OfflineCopyDeclarationIT(RealNexus nexus) {
    this.nexus = nexus;
    app = nexus.client(tenant);
    nexus.run("secret put " + db + " password=first-of-" + tenant);
    nexus.admin.audit().recording(tenant, "strict");
  }

  @AfterEach
  void close() {
    app.close();
  }

  private void grant(String path, String flags) {
    nexus.run(("access grant " + id + " " + path + " --as reader " + flags).strip());
  }

  private static Map<String, Position> read(SpikeClient client, String... paths) {
    Map<String, Position> positions = new HashMap<>();
    for (String path : paths) {
      client.readJson(path, 0).close();
      positions.put(path, Objects.requireNonNull(client.position()));
    }
    return positions;
  }

  private static Duration keep(SpikeClient client, String... paths) {
    return client.changes().keepOffline(read(client, paths), WEEK);
  }

  private SpikeException failure(Map<String, Position> secrets, Duration maxAge) {
    return catchThrowableOfType(SpikeException.class, () -> app.changes().keepOffline(secrets, maxAge));
  }

  private static void assertAboutHours(Duration kept, int hours) {
    assertThat(kept).isBetween(Duration.ofHours(hours).minusMinutes(5), Duration.ofHours(hours).plusSeconds(1));
  }

  @Test
  void copyEndsWithFirstExpiry() {
    grant(folder, "");
    assertThat(keep(app, db)).isEqualTo(WEEK);

    nexus.run("secret metadata put " + db + " --expiration-date 5h");
    assertAboutHours(keep(app, db), 5);

    String brief = folder + "brief";
    nexus.run("secret metadata put " + brief + " --delete-version-after 2h", "secret put " + brief + " a=b");
    assertAboutHours(keep(app, db, brief), 2);
  }

  @Test
  void copyEndsWithLastGrantOfEachSecret() {
    String other = folder + "other";
    nexus.run("secret put " + other + " a=b");
    grant(folder, "--for 2h");
    assertAboutHours(keep(app, db), 2);

    grant(db, "--for 6h");
    assertAboutHours(keep(app, db), 6);
    assertAboutHours(keep(app, db, other), 2);

    nexus.admin.putPolicy(new PutPolicyRequest(tenant, "^" + id + "$", "^" + folder + ".*$", List.of("read"),
        OptionalLong.empty()));
    assertThat(keep(app, db, other)).isEqualTo(WEEK);
  }

  @Test
  void copyEndsWithStartedAccess() {
    grant(folder, "--on-demand 3h");
    expect(0, nexus.shell(tenant).run("access start " + folder + " --reason test"));

    assertAboutHours(keep(app, db), 3);
  }

  @Test
  void breakGlassGrantLimitsOnlyOperators() {
    String pilot = "spike/pilot/scope/tenants/" + tenant;
    assertThat(keep(nexus.admin, db)).isEqualTo(WEEK);
    expect(0, nexus.shell(pilot).run("tenant close " + tenant));
    expect(0, nexus.shell(pilot).run("access grant " + id + " " + folder + " --as reader"));
    nexus.run("tenant break-glass " + tenant + " --reason test --for 1h");

    assertAboutHours(keep(nexus.admin, db), 1);
    assertThat(keep(app, db)).isEqualTo(WEEK);
    try (SpikeClient owner = nexus.client(pilot)) {
      assertThat(keep(owner, db)).isEqualTo(WEEK);
    }
    expect(0, nexus.shell(pilot).run("tenant open " + tenant));
  }

  @Test
  void changeSinceReadIsConflict() {
    grant(folder, "");
    for (String change : List.of("put %s password=second", "metadata put %s --expiration-date 5h", "delete %s")) {
      Map<String, Position> before = read(app, db);
      nexus.run("secret " + change.formatted(db));
      assertThat(failure(before, WEEK).kind()).as(change).isEqualTo(Kind.CONFLICT);
    }
  }

  @Test
  void forbiddenAndMissingSecretsAreDeniedAlike() {
    nexus.run("secret put " + folder + "forbidden a=b");
    grant(db, "");
    Position outdated = new Position(1, 1);

    SpikeException forbidden = failure(Map.of(db, outdated, folder + "forbidden", outdated), WEEK);

    assertThat(forbidden.kind()).isEqualTo(Kind.DENIED);
    for (String missing : List.of(folder + "missing", "tenants/no-such-tenant/db")) {
      assertThat(failure(Map.of(db, outdated, missing, outdated), WEEK)).hasMessage(forbidden.getMessage());
    }
    await("the denial is indexed",
        () -> nexus.shell().run("audit query --outcome denied --path " + folder + "forbidden")
            .out().contains("secret get"));
  }

  @Test
  void suspendedTenantIsClosed() {
    grant(folder, "");
    Map<String, Position> secrets = read(app, db);
    nexus.admin.tenants().suspend(tenant);

    assertThat(failure(secrets, WEEK).kind()).isEqualTo(Kind.CLOSED);

    nexus.admin.tenants().resume(tenant);
  }

  @Test
  void requestBeyondLimitsIsInvalid() {
    Position position = new Position(1, 1);
    Map<String, Position> tooMany = new HashMap<>();
    for (int i = 0; i <= 1000; i++) {
      tooMany.put(db + i, position);
    }

    assertThat(List.of(failure(tooMany, WEEK), failure(Map.of(), WEEK), failure(Map.of("tenants/x", position), WEEK),
        failure(Map.of(db, position), Duration.ZERO), failure(Map.of(db, position), Duration.ofDays(31))))
        .extracting(SpikeException::kind).containsOnly(Kind.INVALID);
  }

  @Test
  @Tag("slow")
  void thousandSecretsAreRecordedInOneRequest() {
    grant(folder, "");
    RealNexus.forEachConcurrently(0, 1000, i -> nexus.admin.put(db + i, null));
    Map<String, Position> secrets = new HashMap<>();
    for (int i = 0; i < 1000; i++) {
      secrets.put(db + i, Objects.requireNonNull(nexus.admin.position()));
    }

    assertThat(app.changes().keepOffline(secrets, WEEK)).isEqualTo(WEEK);

    assertThat(nexus.run("audit query --limit 0 -f json --actor " + id).out().split("\"keptUntil\":\"", -1))
        .hasSize(1001);
  }

  @Test
  void reportsShowLongestCopyAfterLaterReadsAndRevocation() {
    grant(folder, "");
    Instant start = Instant.now();
    keep(app, db);
    app.changes().keepOffline(read(app, db), Duration.ofHours(1));
    read(app, db);
    Instant afterReads = Instant.now();
    nexus.run("access revoke " + id + " " + folder, "secret put " + db + " password=second-of-" + tenant);

    Instant until = Objects.requireNonNull(nexus.admin.audit().usesOf(db, null, null).stream().filter(SecretUse::read)
        .findFirst().orElseThrow().keptUntil());
    assertThat(until).isBetween(start.plus(WEEK), afterReads.plus(WEEK));
    String copy = "offline copy until " + until.truncatedTo(ChronoUnit.SECONDS);
    assertThat(nexus.run("audit who-read " + db).out()).contains(copy);
    assertThat(nexus.run("audit query --path " + db).out()).contains(copy);
    assertThat(nexus.run("audit query -f json --path " + db).out()).contains("\"keptUntil\":\"");
    assertThat(nexus.shell().run("incident open " + id + " --dry-run -f json").out())
        .contains("read version 1 and keeps an " + copy, "does not remove it");
    Shell leak = nexus.shell();
    leak.input = ("first-of-" + tenant).getBytes(UTF_8);
    assertThat(leak.run("incident open --value - --dry-run").out()).contains(copy);
  }

  @Test
  void incidentIncludesCopiesThatWereValidAtItsStart() {
    nexus.run("secret put " + folder + "ended a=b", "secret put " + folder + "only-read a=c");
    grant(folder, "");
    keep(app, db);
    app.changes().keepOffline(read(app, folder + "ended"), Duration.ofMillis(1));
    read(app, folder + "only-read");

    Shell.Result incident = nexus.shell().run("incident open " + id + " --dry-run --since " + Instant.now());

    assertThat(incident.out()).contains(db).doesNotContain("/ended", "/only-read");
    assertThat(incident.err()).contains("keeps an offline copy of 1 secret until");
  }

  @Test
  @Tag("faults")
  void pendingUpgradeAndOperatorSealAreDistinguished(@TempDir Path data) throws Exception {
    try (RealNexus old = RealNexus.atFeatureLevel(data, FeatureLevel.OFFLINE_COPIES - 1)) {
      old.run("secret put db a=b");
      SpikeException pending = catchThrowableOfType(SpikeException.class, () -> keep(old.admin, "db"));
      assertThat(pending.kind()).isEqualTo(Kind.NOT_READY);
      assertThat(pending.reason()).isEqualTo(Reason.UPGRADE_PENDING);
      assertThat(pending.errorCause()).isEqualTo(ErrorCause.OTHER);

      old.run("operator seal --yes");
      ClientSettings settings = ClientSettings.of(List.of(old.tokenListener().toString()),
          TrustBundle.of("spike.ist", FakeNexus.AUTHORITY.x509Bundle()), FakeNexus.NEXUS::equals)
          .withDeadline(Duration.ofSeconds(2));
      try (AppRoleLogin login = AppRoleLogin.open(settings, "", "approle", "role",
          Files.writeString(data.resolve("secret-id"), "id"));
          SpikeClient viaLogin = SpikeClient.open(settings.withToken(login))) {
        for (SpikeClient client : List.of(viaLogin,
            old.admin.with(old.admin.options().withDeadline(Duration.ofSeconds(1))))) {
          assertThat(catchThrowableOfType(SpikeException.class, () -> read(client, "db")).errorCause())
              .isEqualTo(ErrorCause.SEALED_BY_OPERATOR);
        }
      }
    }
  }
}
