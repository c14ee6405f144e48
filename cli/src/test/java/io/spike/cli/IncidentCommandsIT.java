package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The node is not shared, because an open incident appears in everyone's rotation debt. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class IncidentCommandsIT {

  private static RealNexus nexus;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    nexus = new RealNexus(data);
  }

  @AfterAll
  static void stop() {
    nexus.close();
  }

  private static int exitCode(String command) {
    return nexus.shell().run(command).exitCode();
  }

  private static String open(String subject) {
    return nexus.run("incident open " + subject).out().split(" ", 3)[1];
  }

  @Test
  void checksFailUntilIncidentIsClosed(@TempDir Path directory) throws IOException {
    String path = "tenants/shop/stripe";
    nexus.run("secret put " + path + " key=sk_old");
    nexus.expose("ann", path);
    String id = open("spiffe://spike.ist/ann");

    Shell.Result refused = nexus.shell().run("incident close " + id);
    assertThat(refused.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(refused.out()).contains("in " + path + "#key", "spike incident replace " + id + " key",
        "spike auth block spiffe://spike.ist/ann");
    assertThat(exitCode("incident resolve " + id + " --kind secret --reason done --yes")).isEqualTo(ExitCode.CONFLICT);
    assertThat(exitCode("incident rotate " + id + " --wait 0 --yes")).isEqualTo(ExitCode.CHANGES);

    nexus.run("secret patch " + path + " key=sk_new", "incident resolve " + id + " --kind svid --reason deleted --yes");
    assertThat(nexus.run("audit rotation-debt").err()).contains("open incident").doesNotContain("no secrets need");
    assertThat(exitCode("audit rotation-debt --check")).isEqualTo(ExitCode.CHANGES);
    assertThat(exitCode("incident get " + id + " --check")).isEqualTo(ExitCode.CHANGES);
    assertThat(exitCode("incident list --check")).isEqualTo(ExitCode.CHANGES);

    nexus.run("incident resolve " + id + " --replaced --reason revoked --yes", "incident close " + id,
        "incident get " + id + " --check");
    Path report = directory.resolve("report.html");
    String verify = "audit verify " + report + " --log-key " + nexus.run("audit key").out().strip();
    assertThat(nexus.run("incident report " + id + " -o " + report, verify).out()).contains("is closed",
        "resolved: revoked");
    Files.writeString(report, Files.readString(report).replace("revoked", "checked"));
    assertThat(exitCode(verify)).isEqualTo(ExitCode.VERIFICATION_FAILED);
  }

  @Test
  void blockOpensIncident() {
    nexus.run("auth issuer create approle --approle", "auth role put approle web --spiffe-id /web");

    Shell.Result blocked = nexus.shell().run("auth block approle:web");

    assertThat(blocked.exitCode()).as("no record names the login").isEqualTo(ExitCode.INCOMPLETE);
    String id = blocked.err().replaceFirst("(?s).*spike incident get (\\d+).*", "$1");
    assertThat(nexus.run("incident get " + id + " -f json").out()).contains("identity_unknown", "the login is blocked");
    nexus.run("incident resolve " + id + " --kind gap --reason unused --yes", "incident close " + id);
  }

  @Test
  void settingsAreMarkedAtOnceAndPasswordNeedsReason() {
    nexus.run("secret put tenants/fold/brand company=Acme", "secret put tenants/fold/scale replicas=3",
        "secret put tenants/fold/demo DB_PASS=demo");
    String id = open("tenants/fold/ --tenant fold");
    assertThat(nexus.run("incident get " + id).out())
        .contains("Probably settings: 0 of 2 resolved\n  company, replicas\n", "mark " + id + " --settings");

    nexus.run("incident mark " + id + " --settings --yes");
    assertThat(nexus.run("audit non-secret-keys fold").out()).doesNotContain("company");
    Shell.Result refused = nexus.shell().run("incident mark " + id + " DB_PASS --yes");
    assertThat(refused.exitCode()).isNotZero();
    assertThat(refused.err()).contains("--reason");
    nexus.run("incident mark " + id + " DB_PASS --reason published --yes", "incident close " + id + " --reason done");

    nexus.run("secret metadata put tenants/fold/demo --secret-key DB_PASS");
    assertThat(nexus.run("incident get " + id).out())
        .containsPattern("Closed by .* at .*: done\nReopened at .*: credential DB_PASS was exposed again");
    assertThat(nexus.run("incident list").err()).contains("incident " + id + " was reopened at");
    nexus.run("incident mark " + id + " DB_PASS --reason published --yes", "incident close " + id);
  }

  @Test
  void discardedIncidentStaysInListAndReport(@TempDir Path directory) {
    String opened = nexus.shell().run("incident open anne@example.org").out();
    String id = opened.split(" ", 3)[1];
    assertThat(opened).contains("spike incident close " + id + " --discard");

    assertThat(nexus.run("incident close " + id + " --discard --reason misspelled").out()).contains("is discarded.");

    assertThat(nexus.run("incident list --all").out()).containsPattern("discarded +anne@example.org");
    Path report = directory.resolve("report.html");
    assertThat(nexus.run("incident report " + id + " -o " + report,
        "audit verify " + report + " --log-key " + nexus.run("audit key").out().strip()).out())
        .contains("is discarded", "discarded: misspelled");
  }

  @Test
  void dryRunStoresNothing() {
    nexus.run("secret put tenants/dry/db password=dry-run-1");

    assertThat(nexus.shell().run("incident open tenants/dry/ --dry-run").out())
        .contains("would be open", "tenants/dry/db");
    assertThat(nexus.run("incident list --all").out()).doesNotContain("tenants/dry/");
    assertThat(exitCode("incident open nobody@example.org --dry-run")).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(exitCode("incident open tenants/dry/typo")).isEqualTo(ExitCode.NOT_FOUND);
  }

  @Test
  void pastedKeyIsNeitherStoredNorPrinted() {
    String key = "51HxQ7k3Jx9QmZ2pLw";
    for (String command : List.of("open sk_live_%s", "open hvs.%s --dry-run", "open %s --block", "open P@%s",
        "open wJal/%s",
        "open db://app:%s@db.example.org", "get %s", "close %s")) {
      Shell.Result result = nexus.shell().run("incident " + command.formatted(key));
      assertThat(result.exitCode()).as(command).isNotZero();
      assertThat(result.out() + result.err()).as(command).doesNotContain(key);
    }

    // A scan commits the pending access records.
    assertThat(nexus.shell().run("incident open *:00uUnused7 --dry-run").out()).contains("about 00uUnused7");
    assertThat(nexus.run("incident list --all").out()).doesNotContain(key);
    assertThat(nexus.run("audit query --limit 1000 -f json").out()).contains("incident").doesNotContain(key);
  }

  @Test
  void printedStepDeletesOnlyItsTenantsPolicy() {
    String leaver = "spike/pilot/scope/tenants/pay/role/pilot/lead";
    Shell successor = nexus.shell("spike/pilot/scope/tenants/pay");
    String create = "policy create --name ci --permissions read --path-pattern ^tenants/pay/ci$ --spiffe-id-pattern ^spiffe://spike\\.ist/tenant/pay/ci$";
    nexus.run(create);
    assertThat(nexus.shell(leaver).run(create).exitCode()).isZero();
    String step = nexus.shell().run("incident open spiffe://spike.ist/" + leaver + " --dry-run").out()
        .replaceFirst("(?s).*\n +spike (policy delete [^\n]*).*", "$1 --yes");

    Shell.Result asSuperuser = nexus.shell().run(step);

    nexus.run("policy get ci");
    assertThat(asSuperuser.err()).contains("pilot of tenant pay");
    assertThat(successor.run(step).exitCode()).isZero();
    assertThat(successor.run("policy get ci").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  /** Last, because the erasure is a gap in every later incident. */
  @Test
  @Order(Integer.MAX_VALUE)
  void acknowledgedErasureNoLongerMakesDebtIncomplete() {
    nexus.run("secret put tenants/gone/db password=gone-1", "tenant erase gone --confirm gone");
    assertThat(exitCode("audit rotation-debt")).isEqualTo(ExitCode.INCOMPLETE);

    nexus.run("audit rotation-debt --acknowledge sandbox --yes");

    assertThat(nexus.run("audit rotation-debt").err()).contains("tenant_erased", "acknowledged by", "sandbox");
  }
}
