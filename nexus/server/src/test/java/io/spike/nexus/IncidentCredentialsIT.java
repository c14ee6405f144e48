package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Incident;
import io.spike.api.IncidentCounts;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.IncidentResponse;
import io.spike.api.endpoint.AuditEndpoints;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class IncidentCredentialsIT {

  private static final String PRICE = "PRICE=price_1NqT4vKd82LmXw7RbY3hZc9E";

  private final TestCluster cluster;

  IncidentCredentialsIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  private static void putEnv(IncidentTenant t, String secret, String... lines) throws Exception {
    t.pilot.put(t.path(secret), "{'.env':'LOG=info\\n" + String.join("\\n", lines) + "\\n'}");
  }

  private static String offboardReader(IncidentTenant t, String secret) throws Exception {
    assertThat(t.read(t.logIn("default", "ann"), secret)).isEqualTo(200);
    return t.block("ann");
  }

  /** The unresolved rows, each as "STATE NAME PLACE...". */
  private static List<String> tasks(IncidentTenant t, String id) throws Exception {
    IncidentResponse scan = t.responder.get(id);
    return Stream.concat(scan.items().stream().filter(item -> !item.covered()), scan.credentials().stream())
        .filter(row -> row.state() != State.RESOLVED).map(row -> (row.state().wire() + " " + row.name()
            + row.places().stream().map(place -> " " + place.label()).collect(Collectors.joining()))
            .replace(t.path(""), ""))
        .toList();
  }

  private static int decide(IncidentTenant t, String id, String name, boolean force) throws Exception {
    IncidentResponse scan = t.responder.get(id);
    return t.responder
        .resolve(new IncidentResponse(scan.incident(), scan.credentials(), List.of(), scan.scanned(), "", null, null),
            row -> row.name().matches(name), force)
        .status();
  }

  private static void mark(IncidentTenant t, AuditCaller author, String change, String name) throws Exception {
    author.ok(AuditEndpoints.UPDATE_NON_SECRET_KEYS.target(),
        "{'tenant':'" + t.name + "','" + change + "':['" + name + "']}");
  }

  private Responder auditorOf(IncidentTenant t) throws Exception {
    return new Responder(new AuditCaller(cluster, AuditCaller.SCOPED + t.name + "/role/auditor"));
  }

  private void assertClosedForEveryone(IncidentTenant t, String id) throws Exception {
    for (Responder viewer : List.of(auditorOf(t), t.responder)) {
      assertThat(viewer.unresolved(id)).isEmpty();
      assertThat(viewer.list().incidents()).isNotEmpty().noneMatch(Incident::isOpen);
    }
  }

  @Test
  void oneRowListsEveryFormOfValue() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-forms");
    String value = IncidentTenant.newValue();
    putEnv(t, "shared/web", "DB_PASSWORD=" + value + "@1");
    t.pilot.put(t.path("job"), "{'url':'postgres://app:" + value + "%401@db/shop'}");
    t.put("plain", value + "@1");
    String id = offboardReader(t, "shared/web");

    assertThat(tasks(t, id)).containsExactly("exposed DB_PASSWORD job#url plain#password shared/web#.env:DB_PASSWORD");
    assertThat(t.responder.unresolved(id)).hasSize(3);
    assertThat(t.responder.get(id).toString() + t.responder.report(id)).doesNotContain(value);
    assertThat(auditorOf(t).get(id).toString()).doesNotContain("DB_PASSWORD", "/job");
  }

  @Test
  void acceptingOneValueLeavesOthersFollowed() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-accept");
    String value = IncidentTenant.newValue();
    putEnv(t, "shared/web", "API_KEY=" + value, "DB_PASSWORD=postgres");
    String id = offboardReader(t, "shared/web");
    assertThat(decide(t, id, "DB_PASSWORD", false)).isEqualTo(409);
    assertThat(decide(t, id, "DB_PASSWORD", true)).isEqualTo(200);
    assertThat(tasks(t, id)).containsExactly("exposed API_KEY shared/web#.env:API_KEY");

    putEnv(t, "shared/web", "API_KEY=" + IncidentTenant.newValue(), "DB_PASSWORD=postgres");
    assertThat(tasks(t, id)).containsExactly("replaced API_KEY");
    assertThat(t.responder.close(id)).isEqualTo(409);
    assertThat(decide(t, id, "API_KEY", false)).isEqualTo(200);
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertThat(t.responder.list().incidents()).extracting(Incident::tasks)
        .containsExactly(new IncidentCounts(0, 0, 0, 2, 1));

    t.put("new", value);
    assertThat(tasks(t, id)).containsExactly("exposed API_KEY new#password");
  }

  @Test
  void acceptedPlaceholderReopensNothing() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-placeholder");
    String id = t.leak("shared/dev", "changeme");
    decide(t, id, "password", true);
    assertThat(t.responder.close(id)).isEqualTo(200);

    t.put("new", "changeme");
    putEnv(t, "other", "ADMIN_PASSWORD=changeme", "API_KEY=" + IncidentTenant.newValue());
    assertClosedForEveryone(t, id);
    assertThat(t.responder.itemsAbout(t.path("shared/dev"))).containsExactly(id + " resolved secret");

    for (int i = 0; i < 11; i++) {
      t.put("shared/dev", "changeme");
    }
    assertClosedForEveryone(t, id);
  }

  @Test
  void acceptingSecretDoesNotAcceptItsReplacedValue() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-force");
    String value = IncidentTenant.newValue();
    putEnv(t, "shared/web", "API_KEY=" + value, PRICE);
    String id = offboardReader(t, "shared/web");
    putEnv(t, "shared/web", "API_KEY=" + IncidentTenant.newValue(), PRICE);
    t.responder.resolve(id, IncidentItem::needsForce, true);
    assertThat(t.responder.close(id)).isEqualTo(200);

    putEnv(t, "shared/web", "API_KEY=" + value, PRICE);
    t.put("new", value);

    assertThat(tasks(t, id)).containsExactly("exposed API_KEY new#password shared/web#.env:API_KEY");
    assertThat(t.responder.unresolved(id)).containsExactly("exposed credential API_KEY");
    assertThat(t.responder.close(id)).isEqualTo(409);
  }

  @Test
  void replacementsThatPruneKnownVersionLoseNothing() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-prune");
    String[] lines = new String[13];
    Arrays.setAll(lines, i -> "TOKEN_" + i + "=" + IncidentTenant.newValue());
    putEnv(t, "shared/web", lines);
    putEnv(t, "copy", lines[0], "OTHER_TOKEN=" + IncidentTenant.newValue());
    String id = offboardReader(t, "shared/web");
    for (int i = 1; i < lines.length; i++) {
      assertThat(tasks(t, id)).hasSize(lines.length).filteredOn(row -> row.startsWith("replaced")).hasSize(i - 1);
      lines[i] = "TOKEN_" + i + "=" + IncidentTenant.newValue();
      putEnv(t, "shared/web", lines);
    }
    putEnv(t, "late", lines[0], lines[1]);
    assertThat(tasks(t, id)).filteredOn(row -> !row.startsWith("replaced"))
        .containsExactly("exposed TOKEN_0 copy#.env:TOKEN_0 late#.env:TOKEN_0 shared/web#.env:TOKEN_0");

    assertThat(decide(t, id, ".*", true)).isEqualTo(200);
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertClosedForEveryone(t, id);
  }

  @Test
  void removedVersionDoesNotHideCopies() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-removed");
    String value = t.put("shared/key");
    t.put("copy", value);
    t.read(t.logIn("default", "ann"), "shared/key");
    t.put("shared/key", value);
    t.pilot.ok("/v1/secrets/destroy", "{'path':'" + t.path("shared/key") + "','versions':[1]}");
    String id = t.block("ann");

    assertThat(t.responder.unresolved(id)).containsExactly("unknown secret " + t.path("shared/key"),
        "unknown copy " + t.path("copy"));
    assertThat(tasks(t, id)).contains("unknown password copy#password shared/key#password");
    t.responder.confirm(id, State.UNKNOWN);
    assertThat(t.responder.close(id)).isEqualTo(200);
  }

  @Test
  void markCoversLineOfCurrentVersionUntilItIsRemoved() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-mark");
    putEnv(t, "shared/web", PRICE);
    putEnv(t, "copy", PRICE, "API_KEY=" + IncidentTenant.newValue());
    String id = offboardReader(t, "shared/web");
    assertThat(tasks(t, id)).containsExactly("exposed PRICE copy#.env:PRICE shared/web#.env:PRICE");

    mark(t, t.pilot, "add", "PRICE");
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertClosedForEveryone(t, id);
    assertThat(t.responder.debt()).isEmpty();
    assertThat(t.responder.get(id).credentials()).extracting(IncidentItem::resolution).extracting(IncidentEvent::actor)
        .containsExactly(AuditCaller.SCOPED + t.name);

    mark(t, t.pilot, "remove", "PRICE");
    assertThat(tasks(t, id)).containsExactly("exposed PRICE copy#.env:PRICE shared/web#.env:PRICE");
  }

  @Test
  void markHidesNeitherWeakPasswordNorPasswordOfUrl() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-weak");
    mark(t, t.pilot, "add", "PRICE");
    mark(t, t.pilot, "add", "URL");
    putEnv(t, "shared/web", PRICE, "SMTP=hunter");
    putEnv(t, "shared/job", "URL=postgres://app:" + IncidentTenant.newValue() + "@db/shop");
    t.read(t.logIn("default", "ann"), "shared/job");

    assertThat(tasks(t, offboardReader(t, "shared/web"))).containsExactly("exposed SMTP shared/web#.env:SMTP",
        "exposed URL shared/job#.env:URL");
  }

  @Test
  void onlySubjectsOwnMarksAreDisregarded() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-own-mark");
    putEnv(t, "web", PRICE, "API_KEY=" + IncidentTenant.newValue());
    AuditCaller sam = t.logIn("pilot", "sam");
    t.read(sam, "web");
    mark(t, sam, "add", "API_KEY");
    mark(t, t.pilot, "add", "PRICE");

    assertThat(tasks(t, t.block("sam"))).containsExactly("exposed API_KEY web#.env:API_KEY");
  }

  @Test
  void markDoesNotResolveReplacedValueOfSameName() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-same-name");
    putEnv(t, "shared/web", "HOOK=" + IncidentTenant.newValue());
    String id = offboardReader(t, "shared/web");
    putEnv(t, "shared/web", "HOOK=" + IncidentTenant.newValue());
    t.responder.get(id);

    mark(t, t.pilot, "add", "HOOK");

    assertThat(tasks(t, id)).containsExactly("replaced HOOK");
  }

  @Test
  void markOnUrlDoesNotClearCurrentVersion() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-url");
    mark(t, t.pilot, "add", "url");
    t.pilot.put(t.path("shared/db"), "{'url':'postgres://app:" + IncidentTenant.newValue() + "@db/shop'}");
    putEnv(t, "shared/git", "url=https://" + IncidentTenant.newValue() + "@git.example.org/shop");
    t.read(t.logIn("default", "ann"), "shared/db");

    assertThat(t.responder.unresolved(offboardReader(t, "shared/git"))).hasSize(2);
  }

  @Test
  void acceptedValueDoesNotCoverUnnamedLine() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-unnamed");
    putEnv(t, "shared/web", "DEV_PASSWORD=changeme", "correct horse battery staple");
    String id = offboardReader(t, "shared/web");

    decide(t, id, "DEV_PASSWORD", true);

    assertThat(tasks(t, id)).containsExactly("exposed shared/web");
  }

  @Test
  void tokenIsNeverShownAsName() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-name");
    String token = IncidentTenant.newValue();
    t.vault(t.pilot, "POST secret/data/shared/web", "{'data':{'api_keys':{'" + token + "':'alice'}}}");

    assertThat(t.responder.get(offboardReader(t, "shared/web")).toString()).doesNotContain(token);
  }

  @Test
  void acceptedCopyDoesNotCoverValueThatItGetsLater() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-later");
    String key = "API_KEY=" + IncidentTenant.newValue();
    putEnv(t, "shared/web", key, "DEV_PASSWORD=changeme");
    putEnv(t, "copy", "DEV_PASSWORD=changeme");
    String id = offboardReader(t, "shared/web");
    t.responder.resolve(id, item -> item.kind().equals("copy"), true);

    putEnv(t, "copy", key);
    putEnv(t, "shared/web");

    assertThat(tasks(t, id)).contains("exposed API_KEY copy#.env:API_KEY");
  }

  @Test
  void markedValueStaysResolvedAfterItsSourceIsRemoved() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-marked-source");
    putEnv(t, "shared/web", PRICE);
    putEnv(t, "copy", "OTHER_" + PRICE);
    String id = offboardReader(t, "shared/web");
    t.responder.get(id);
    mark(t, t.pilot, "add", "PRICE");
    assertThat(t.responder.close(id)).isEqualTo(200);

    putEnv(t, "shared/web", PRICE);
    t.pilot.ok("/v1/secrets/destroy", "{'path':'" + t.path("shared/web") + "','versions':[1]}");

    assertClosedForEveryone(t, id);
  }

  @Test
  void machinesReadIsNotAttributedToPerson() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-machine");
    t.read(t.logInWith(t.createSecretId(t.logIn("pilot", "sam"))), "db");

    assertThat(t.responder.item(t.block("sam"), "secret", t.path("db")).detail())
        .endsWith("/approle/web read version 1");
  }

  @Test
  void closedIncidentNamesLaterOneAboutItsSubject() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "cred-successor");
    String id = t.leak("shared/dev", "changeme");
    decide(t, id, "password", true);
    assertThat(t.responder.close(id)).isEqualTo(200);

    String later = t.responder.open(t.login("sso:ann"));

    assertThat(t.responder.report(id)).contains("incident " + later + " is a later one");
  }
}
