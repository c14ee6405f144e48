package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.CredentialPlace;
import io.spike.api.Incident;
import io.spike.api.IncidentChecklist;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.IncidentResponse;
import io.spike.api.MarkPlanResponse;
import io.spike.api.MarkStep;
import io.spike.api.endpoint.IncidentEndpoints;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The folded settings of the to-do list, marks, reopening and discarding. */
@ExtendWith(SharedCluster.class)
class IncidentListIT {

  private final TestCluster cluster;

  IncidentListIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  private static List<IncidentItem> unresolved(IncidentResponse scan, String... sections) {
    List<String> ids = scan.sections().stream().filter(each -> List.of(sections).contains(each.name()))
        .flatMap(each -> each.rows().stream()).toList();
    return new IncidentChecklist(scan.items(), scan.credentials()).rows().stream()
        .filter(row -> ids.contains(row.id()) && row.state() != State.RESOLVED).toList();
  }

  private static List<String> labels(IncidentTenant t, IncidentItem row) {
    return row.places().stream().map(CredentialPlace::label).map(label -> label.replace(t.path("shared/"), ""))
        .toList();
  }

  /** Returns the status of the plan, after setting its marks. */
  private static int mark(IncidentTenant t, String id, List<IncidentItem> rows, String reason) throws Exception {
    String fields = "{'id':'%s','local':true,'reason':'%s','items':[%s]".formatted(id, reason,
        rows.stream().map(row -> "'" + row.id() + "'").collect(Collectors.joining(",")));
    for (String after = "";;) {
      var response = t.pilot.post(IncidentEndpoints.PLAN_MARKS.target(), fields + ",'after':'" + after + "'}");
      if (response.status() != 200) {
        return response.status();
      }
      MarkPlanResponse plan = IncidentEndpoints.PLAN_MARKS.responseCodec().decode(response.bytes());
      for (MarkStep step : plan.steps()) {
        t.pilot.ok("/v1/secrets/metadata/write",
            "{'path':'" + step.path() + "','nonSecretKeys':['" + String.join("','", step.add()) + "']}");
      }
      after = plan.next();
      if (after.isEmpty()) {
        return 200;
      }
    }
  }

  private static Incident summary(IncidentTenant t, String id) throws Exception {
    return Objects.requireNonNull(t.responder.get(id).incident());
  }

  @Test
  void settingsAreFoldedAndCredentialsAreNot() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-fold");
    AuditCaller ann = t.logIn("default", "ann");
    List<String> credentials = new ArrayList<>();
    try (InputStream in = IncidentListIT.class.getResourceAsStream("labelled-secrets.txt")) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
          .filter(each -> !each.startsWith("#")).toList()) {
        String[] columns = line.split(" *\\| *", 3);
        t.pilot.put(t.path("shared/" + columns[0]), columns[2]);
        assertThat(t.read(ann, "shared/" + columns[0])).isEqualTo(200);
        List.of(columns[1].split(" ", -1)).stream().filter(place -> !place.equals("-"))
            .forEach(place -> credentials.add(columns[0] + "#" + place));
      }
    }
    String id = t.block("ann");

    IncidentResponse scan = t.responder.get(id);
    List<IncidentItem> folded = unresolved(scan, "settings");
    List<IncidentItem> listed = unresolved(scan, "credentials", "review");
    List<IncidentItem> noise = listed.stream().filter(row -> labels(t, row).stream().noneMatch(credentials::contains))
        .toList();
    System.out.printf("%d rows outside the group, noise %s; %d folded: %s%n", listed.size(),
        noise.stream().map(row -> labels(t, row)).toList(), folded.size(),
        folded.stream().map(row -> labels(t, row)).toList());
    assertThat(listed.stream().flatMap(row -> labels(t, row).stream())).containsAll(credentials);
    assertThat(folded.stream().flatMap(row -> labels(t, row).stream())).doesNotContainAnyElementsOf(credentials)
        .contains("company#company", "flags#flags.json:banner", "scaling#replicas");
    assertThat(noise.size() * 10).isLessThanOrEqualTo(listed.size());
    assertThat(t.responder.debt()).contains(t.path("shared/company"));

    assertThat(mark(t, id, folded, "")).isEqualTo(200);
    scan = t.responder.get(id);
    assertThat(unresolved(scan, "settings")).isEmpty();
    assertThat(unresolved(scan, "credentials", "review")).extracting(IncidentItem::id)
        .containsExactlyElementsOf(listed.stream().map(IncidentItem::id).toList());
  }

  @Test
  void wordIsNotFoldedIfAnyPlaceSuggestsCredential() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-word");
    t.pilot.put(t.path("shared/a"), "{'guest':'sunflower'}");
    t.put("router", "sunflower");
    t.pilot.put(t.path("shared/b"), "{'value':'marigold'}");
    t.pilot.put(t.path("shared/c"), "{'value':'4921'}");
    AuditCaller ann = t.logIn("default", "ann");
    for (String secret : List.of("a", "b", "c")) {
      assertThat(t.read(ann, "shared/" + secret)).isEqualTo(200);
    }

    IncidentResponse scan = t.responder.get(t.block("ann"));

    assertThat(unresolved(scan, "settings")).isEmpty();
    assertThat(unresolved(scan, "credentials", "review")).hasSize(3);
  }

  @Test
  void weakPasswordBesideStrongOneStaysListed() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-beside");
    String office = "{'api_key':'%s','door_code':'%s','mascot':'sunflower'}";
    t.pilot.put(t.path("shared/office"), office.formatted(IncidentTenant.newValue(), "482913"));
    assertThat(t.read(t.logIn("default", "ann"), "shared/office")).isEqualTo(200);
    String id = t.block("ann");
    assertThat(unresolved(t.responder.get(id), "credentials")).extracting(IncidentItem::name)
        .containsExactly("api_key");

    String newKey = IncidentTenant.newValue();
    t.pilot.put(t.path("shared/office"), office.formatted(newKey, "482913"));
    t.responder.confirm(id, State.REPLACED);
    List<IncidentItem> folded = unresolved(t.responder.get(id), "settings");
    assertThat(folded).flatExtracting(row -> labels(t, row)).containsExactly("office#door_code", "office#mascot");
    assertThat(t.responder.close(id)).isEqualTo(409);

    assertThat(mark(t, id, folded.subList(1, 2), "")).isEqualTo(200);
    t.pilot.put(t.path("shared/office"), office.formatted(newKey, "771204"));
    assertThat(t.responder.unresolved(id)).containsExactly("replaced credential door_code");
    t.responder.confirm(id, State.REPLACED);
    assertThat(t.responder.close(id)).isEqualTo(200);
  }

  @Test
  void weakPasswordIsFollowedToAnotherKey() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-renamed");
    t.pilot.put(t.path("shared/office"), "{'api_key':'" + IncidentTenant.newValue() + "','door_code':'482913'}");
    assertThat(t.read(t.logIn("default", "ann"), "shared/office")).isEqualTo(200);
    String id = t.block("ann");
    assertThat(unresolved(t.responder.get(id), "settings")).hasSize(1);

    t.pilot.put(t.path("shared/office"), "{'api_key':'" + IncidentTenant.newValue() + "','value':'482913'}");

    assertThat(t.responder.get(id).credentials()).filteredOn(row -> row.state() == State.EXPOSED)
        .flatExtracting(row -> labels(t, row)).containsExactly("office#value");
  }

  @Test
  void settingBesideCredentialIsNotFoldedIfPasswordEqualsIt() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-equal");
    t.pilot.put(t.path("shared/office"), "{'api_key':'" + IncidentTenant.newValue() + "','mascot':'sunflower'}");
    t.put("shared/router", "sunflower");
    assertThat(t.read(t.logIn("default", "ann"), "shared/office")).isEqualTo(200);

    IncidentResponse scan = t.responder.get(t.block("ann"));

    assertThat(unresolved(scan, "settings")).isEmpty();
    assertThat(unresolved(scan, "credentials")).extracting(row -> labels(t, row))
        .containsExactlyInAnyOrder(List.of("office#api_key"), List.of("office#mascot", "router#password"));
  }

  @Test
  void markingPasswordNeedsRecordedReason() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-reason");
    String id = t.leak("shared/db", IncidentTenant.newValue());
    List<IncidentItem> rows = t.responder.get(id).credentials();

    assertThat(mark(t, id, rows, " ")).isEqualTo(400);
    assertThat(mark(t, id, rows, "printed in the manual")).isEqualTo(200);

    assertThat(Objects.requireNonNull(t.responder.get(id).credentials().getFirst().resolution()).reason())
        .isEqualTo("marked as not secret: printed in the manual");
    assertThat(t.responder.report(id)).contains("marked as not secret: printed in the manual");
  }

  @Test
  void earlierDecisionsAreMentioned() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-earlier");
    String id = t.leak("shared/db", IncidentTenant.newValue());
    t.responder.resolve(id, item -> item.state() == State.EXPOSED, true);
    assertThat(t.responder.close(id)).isEqualTo(200);

    assertThat(t.pilot.uses("{'login':'" + t.login("sso:ann") + "'}").notes())
        .anyMatch(note -> note.startsWith(t.path("shared/db") + " is not in the rotation debt"));
    assertThat(t.responder.get(t.responder.open(t.login("sso:ann"))).notes())
        .anyMatch(note -> note.startsWith("incident " + id + " is an earlier one"));
  }

  @Test
  void reopenedIncidentHasTimeAndCause() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-reopen");
    String value = IncidentTenant.newValue();
    String id = t.leak("shared/db", value);
    t.put("shared/db");
    t.responder.confirm(id, State.REPLACED);
    assertThat(t.responder.close(id)).isEqualTo(200);
    Incident closed = summary(t, id);
    assertThat(closed.reopened()).isNull();

    t.put("shared/db", value);
    assertThat(Objects.requireNonNull(t.responder.list().incidents().getFirst().reopened()).reason())
        .contains("was exposed again");
    var _ = summary(t, id);
    Incident reopened = summary(t, id);
    assertThat(reopened.lastClosed()).isEqualTo(closed.closed());
    assertThat(Objects.requireNonNull(reopened.reopened()).reason()).endsWith("was exposed again");

    t.put("shared/db");
    assertThat(summary(t, id).reopened()).as("the cause outlasts the exposure").isEqualTo(reopened.reopened());
    t.responder.confirm(id, State.REPLACED);
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertThat(summary(t, id).reopened()).isNull();
  }

  @Test
  void discardedIncidentReopensIfSubjectAppears() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-discard");
    String id = t.responder.open(t.login("sso:anne"));
    assertThat(t.responder.get(id).discardable()).isTrue();
    assertThat(t.responder.debt()).isNotEmpty();

    assertThat(t.responder.discard(id, "")).isEqualTo(400);
    assertThat(t.responder.discard(id, "meant ann")).isEqualTo(200);
    assertThat(t.responder.list().incidents()).singleElement().matches(each -> each.discarded() && !each.isOpen());
    assertThat(t.responder.debt()).isEmpty();
    assertThat(t.responder.report(id)).contains("Discarded as a mistake", "meant ann");

    t.logIn("default", "anne");
    assertThat(t.responder.unresolved(id)).containsExactly("exposed login " + t.login("sso:anne"));
    assertThat(Objects.requireNonNull(summary(t, id).reopened()).reason()).contains("turned out to exist");
    assertThat(t.responder.discard(id, "meant ann")).isEqualTo(409);
  }

  @Test
  void realExposureCannotBeDiscarded() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "list-real");
    for (String id : List.of(t.leak("shared/db", IncidentTenant.newValue()), t.responder.open(t.path("db")))) {
      assertThat(t.responder.get(id).discardable()).isFalse();
      assertThat(t.responder.discard(id, "a mistake")).isEqualTo(409);
      assertThat(summary(t, id).isOpen()).isTrue();
    }
  }
}
