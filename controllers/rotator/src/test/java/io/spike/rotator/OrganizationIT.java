package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.api.ReadJsonResponse;
import io.spike.client.SpikeClient;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Offboards two developers with the CLI alone, and then asks the stored files and PostgreSQL. */
@Tag("clients")
@Tag("nightly")
class OrganizationIT extends DatabaseFixture {

  private static final String PLACEHOLDER_PASSWORD = "postgres";
  private static final Pattern DATABASE_URL = Pattern.compile("postgres(?:ql)?://[^\\s\"']+@[^\\s\"']+");

  private final Organization organization = new Organization();
  private int commands;

  OrganizationIT() throws IOException {}

  @Override
  TestDatabase startDatabase(Path home, int port) throws Exception {
    return TestDatabase.postgreSql(home, port);
  }

  @Test
  void takesOneCommandForEachCredential() throws Exception {
    organization.paths().forEach(path -> spike.put(path, organization.secret(path)));
    for (Map.Entry<String, String> each : organization.values.entrySet()) {
      for (String user : organization.databaseUser(each.getKey()).stream().toList()) {
        database.createUser(user, each.getValue());
      }
    }
    Map<String, String> known = readAs("first");

    String id = open("first");
    List<IncidentItem> rows = rows(id);
    List<IncidentItem> noise = rows.stream().filter(this::isNoise).toList();
    List<IncidentItem> folded = rows.stream().filter(IncidentItem::setting).toList();
    System.out.printf("first leaver: %d rows folded, other noise %s%n", folded.size(),
        noise.stream().filter(row -> !row.setting()).map(IncidentItem::name).toList());
    assertThat(folded).isSubsetOf(noise);
    run("", Stream
        .concat(Stream.of("incident", "mark", id, "--reason", "public", "--yes"), noise.stream().map(IncidentItem::id))
        .toList());
    for (IncidentItem row : rows(id)) {
      handle(id, row.id());
    }
    run("", List.of("incident", "resolve", id, "--replaced", "--reason", "revoked at the providers", "--yes"));
    run("", List.of("incident", "close", id));

    System.out.printf("first leaver: %d rows, %d noise, %d credentials, %d commands%n", rows.size(), noise.size(),
        known.size(), commands);
    assertThat(commands).isLessThanOrEqualTo(known.size() + 5);
    assertThat(organization.values.values()).doesNotContainAnyElementsOf(known.values());
    known.forEach((credential, old) -> organization.databaseUser(credential)
        .ifPresent(user -> assertThat(logsIn(user, old)).isFalse()));
    assertApplicationsWork();

    Map<String, String> knownToSecond = readAs("second");
    List<IncidentItem> second = rows(open("second"));
    List<IncidentItem> secondNoise = second.stream().filter(this::isNoise).toList();
    System.out.printf("second leaver: %d rows, noise %s%n", second.size(),
        secondNoise.stream().map(IncidentItem::name).toList());
    assertThat(second.stream().flatMap(row -> organization.credentialsIn(valueOf(row)).stream()))
        .containsExactlyInAnyOrderElementsOf(knownToSecond.keySet());
    assertThat(secondNoise).as("what was marked once").extracting(IncidentItem::name)
        .doesNotContainAnyElementsOf(noise.stream().map(IncidentItem::name).toList());
    assertThat(secondNoise).filteredOn(row -> !row.setting()).as("identifiers that the first developer never read")
        .hasSizeLessThanOrEqualTo(2);
    assertThat(spike.cli("incident", "get", id, "--check").status()).isZero();
  }

  /** Returns the credentials that the developer then knows. */
  private Map<String, String> readAs(String leaver) throws IOException {
    String id = "spiffe://spike.ist/person/" + leaver;
    spike.allow(leaver, id, "^tenants/shop/.*$", "read");
    SpikeClient client = spike.clientOf(id);
    Map<String, String> known = new TreeMap<>();
    for (String path : organization.readBy(leaver)) {
      try (ReadJsonResponse secret = client.readJson(path, 0)) {
        organization.credentialsIn(Values.of(secret).byKey().toString())
            .forEach(name -> known.put(name, organization.values.get(name)));
      }
    }
    return known;
  }

  private String open(String leaver) {
    return run("", List.of("incident", "open", "person:" + leaver, "--block")).split(" ", 3)[1];
  }

  private List<IncidentItem> rows(String id) {
    IncidentResponse scan = spike.incident(id);
    return Stream.concat(scan.items().stream().filter(item -> !item.covered()), scan.credentials().stream())
        .filter(row -> row.state() != IncidentItem.State.RESOLVED).toList();
  }

  /** The shortest text at a row's places. */
  private String valueOf(IncidentItem row) {
    return row.places().stream().filter(place -> place.length() > 0)
        .min(Comparator.comparingLong(CredentialPlace::length))
        .map(place -> new String(spike.read(place.path()).get(place.key()).getBytes(UTF_8), (int) place.offset(),
            (int) place.length(), UTF_8))
        .orElse("");
  }

  private boolean isNoise(IncidentItem row) {
    String value = valueOf(row);
    return !value.equals(PLACEHOLDER_PASSWORD) && organization.credentialsIn(value).isEmpty();
  }

  private void handle(String id, String rowId) throws SQLException {
    IncidentItem row = rows(id).stream().filter(each -> each.id().equals(rowId)).findFirst().orElseThrow();
    String old = valueOf(row);
    if (old.equals(PLACEHOLDER_PASSWORD)) {
      run("", List.of("incident", "resolve", id, rowId, "--force", "--reason", "only on laptops", "--yes"));
      return;
    }
    assertThat(organization.credentialsIn(old)).as("%s", row).hasSize(1);
    String credential = organization.credentialsIn(old).getFirst();
    String value = organization.generate(credential);
    for (String user : organization.databaseUser(credential).stream().toList()) {
      database.execute("alter user " + user + " password '" + value + "'");
    }
    // The places in other tenants need the responder's word.
    Stream<String> selected = row.places().stream().filter(place -> !place.path().startsWith("tenants/shop/"))
        .flatMap(place -> Stream.of("--place", place.label()));
    run(value + "\n", Stream.concat(Stream.of("incident", "replace", id, rowId, "--yes"), selected).toList());
  }

  /** A file that equals its template parses as it did before. */
  private void assertApplicationsWork() {
    List<String[]> logins = new ArrayList<>();
    for (String path : organization.paths()) {
      Map<String, String> stored = spike.read(path).byKey();
      assertThat(stored).as(path).isEqualTo(organization.secret(path));
      DATABASE_URL.matcher(String.join("\n", stored.values())).results()
          .map(url -> URI.create(url.group()).getUserInfo().split(":", 2))
          .filter(login -> !login[1].equals(PLACEHOLDER_PASSWORD)).forEach(logins::add);
    }
    organization.values.forEach((credential, value) -> organization.databaseUser(credential)
        .ifPresent(user -> logins.add(new String[]{user, value})));
    assertThat(logins).isNotEmpty().allMatch(login -> logsIn(login[0], login[1]));
  }

  private boolean logsIn(String user, String password) {
    return database.accepts(new Values(Map.of("username", user, "password", password)));
  }

  private String run(String input, List<String> arguments) {
    commands++;
    Spike.Result result = InProcessCli.runWithInput(spike.environment, input, arguments.toArray(String[]::new));
    assertThat(result.status()).as("%s: %s%s", arguments, result.out(), result.err()).isZero();
    return result.out();
  }
}
