package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ReadMetadataRequest;
import io.spike.api.Rotation;
import io.spike.api.RotationCopiesResponse.UnmanagedCopy;
import io.spike.api.RotationReportRequest;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.cli.line.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rotations {@code rotation-debt --rotate} requests. The node is not shared, because the debt covers all secrets. */
class DebtRotationIT {

  private static final String ROTATE = "audit rotation-debt --rotate --wait 0 --yes";

  private static RealNexus nexus;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    nexus = new RealNexus(data);
  }

  @AfterAll
  static void stop() {
    nexus.close();
  }

  private static String create(String path, String values) {
    nexus.run("secret put " + path + " " + values, "secret rotation set " + path + " --target db");
    return path;
  }

  private static long requests(String path) {
    return nexus.admin.rotations().get(path).orElseThrow().requested();
  }

  /** Takes a controller's steps. */
  private static void complete(String path) {
    long version = nexus.admin.readMetadata(path).currentVersion();
    Rotation started = nexus.admin.rotations()
        .report(RotationReportRequest.start(nexus.admin.rotations().get(path).orElseThrow(), version, Duration.ZERO));
    nexus.run("secret patch " + path + " --generate password --yes");
    nexus.admin.rotations().report(RotationReportRequest.finish(started, version + 1, false));
  }

  @Test
  void onlyExposedManagedKeysCauseRotation() {
    String bystander = create("tenants/bank/db", "password=unread port=5432");
    String copy = create("tenants/bank/copy", "password=sandbox port=5432");
    nexus.run("secret put tenants/sandbox/db key=sandbox port=5432");
    nexus.expose("intern", "tenants/sandbox/db");

    Shell.Result result = nexus.shell().run(ROTATE);

    assertThat(requests(bystander)).isZero();
    assertThat(requests(copy)).isOne();
    assertThat(result.exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(result.out()).doesNotContain(bystander);
    assertThat(result.err()).contains("needs a rule with a target")
        .containsPattern("not listed: at least \\d+ secrets? .* ordinary settings.*--all-keys");

    Shell.Result withSettings = nexus.shell().run(ROTATE + " --all-keys");
    assertThat(requests(bystander)).isZero();
    assertThat(withSettings.out()).contains(bystander);
    assertThat(withSettings.err()).doesNotContain("ordinary settings")
        .contains("did not rotate " + bystander + ": its rule does not change the exposed keys: port");
  }

  @Test
  void passwordInsideReadUrlIsRotated() {
    String path = create("tenants/inside/db", "password=p@ss:w/rd username=shop_a");
    nexus.run("secret put tenants/inside/app DATABASE_URL=postgres://shop_a:p%40ss%3Aw%2Frd@db/shop");
    assertThat(nexus.admin.rotations().copies(path).copies())
        .containsExactly(new UnmanagedCopy("tenants/inside/app", "DATABASE_URL"));
    nexus.expose("inside", "tenants/inside/app");

    nexus.shell().run(ROTATE);
    assertThat(requests(path)).isOne();
  }

  @Test
  void tenantWideMarkClearsUnchangedKey() {
    String path = "tenants/marks/db";
    nexus.run("secret put " + path + " password=marks build=k3Jx9QmZ2pLw");
    nexus.expose("marks", path);
    nexus.run("secret patch " + path + " --generate password --yes");
    assertThat(nexus.shell().run("audit rotation-debt").out()).contains(path);

    assertThat(nexus.shell().run("audit non-secret-keys marks --add build --add commit").out()).contains("build",
        "commit");
    assertThat(nexus.shell().run("audit rotation-debt").out()).doesNotContain(path);
    nexus.run("audit non-secret-keys marks --remove commit");
    assertThat(nexus.shell().run("audit non-secret-keys marks").out()).contains("build").doesNotContain("commit");
  }

  @Test
  void laterRunsDoNotRevokeAgain() {
    String path = create("tenants/again/db", "password=again api_key=unchanged");
    nexus.expose("again", path);
    nexus.shell().run(ROTATE);
    complete(path);

    nexus.shell().run(ROTATE);
    assertThat(requests(path)).isOne();

    nexus.run("secret destroy " + path + " -v 1 --yes");
    assertThat(nexus.shell().run(ROTATE).out()).containsPattern(path + ".*assumed");
    assertThat(requests(path)).isOne();
  }

  @Test
  void unchangedSettingsLeaveNoDebtAfterRotation() {
    String path = create("tenants/settings/db", "password=settings username=settings_a port=5432");
    nexus.expose("settings", path);
    nexus.shell().run(ROTATE);
    complete(path);
    assertThat(nexus.shell().run("audit rotation-debt").out()).doesNotContain(path);

    nexus.run("secret destroy " + path + " -v 1");
    assertThat(nexus.shell().run("audit rotation-debt").out()).doesNotContain(path);
    assertThat(nexus.shell().run("audit rotation-debt --all-keys").out()).containsPattern(path + ".*assumed");
  }

  @Test
  void passwordThatCannotBeComparedIsRotated() {
    String path = create("tenants/assumed/db", "password=assumed");
    nexus.expose("assumed", path);
    nexus.run("secret patch " + path + " host=h", "secret destroy " + path + " -v 1");

    nexus.shell().run(ROTATE);

    assertThat(requests(path)).isOne();
  }

  @Test
  void planComesBeforeAnyRequest() {
    String path = create("tenants/plan/db", "password=plan");
    nexus.expose("plan", path);
    String command = ROTATE.replace(" --yes", "") + " --path tenants/plan -f json";
    Shell shell = nexus.shell();
    shell.terminal = true;

    Shell.Result dryRun = shell.run(command + " --dry-run");
    assertThat(dryRun.out()).contains(path, "\"rotate\"", "target db").hasLineCount(1);
    assertThat(dryRun.exitCode()).isEqualTo(ExitCode.CHANGES);
    shell.input = "n\n".getBytes(UTF_8);
    Shell.Result declined = shell.run(command);
    assertThat(declined.err()).containsSubsequence(path, "target db", "Rotate 1 secret?");
    assertThat(declined.out()).startsWith("{").hasLineCount(1);
    assertThat(declined.exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(requests(path)).isZero();

    shell.run(command + " --yes");
    shell.input = "y\n".getBytes(UTF_8);
    shell.run(command);
    assertThat(requests(path)).isEqualTo(2);
  }

  @Test
  void filtersSelectWholeSegmentsAndReportTheRest() {
    List<String> paths = List.of(create("tenants/shop/a", "password=f1"), create("tenants/shop2/a", "password=f2"),
        create("tenants/shop/b", "password=f3"));
    nexus.expose("ann", paths.get(0), paths.get(1));
    nexus.expose("bob", paths.get(2));

    Shell.Result result = nexus.shell().run(ROTATE + " --path tenants/shop --actor spiffe://spike.ist/ann");

    assertThat(result.out()).contains(paths.getFirst()).hasLineCount(2);
    assertThat(nexus.shell().run(ROTATE + " --path tenants/shpo").err()).contains("the filters hide");
    assertThat(List.of("--login sso:nobody", "--actor spiffe://spike.ist/nobody", "--path /tenants/shop",
        "--path tenants/sho"))
        .allSatisfy(
            filter -> assertThat(nexus.shell().run(ROTATE + " " + filter).out()).contains("INCOMPLETE", "_unknown"));
    create("tenants/shop/unread", "password=f4");
    assertThat(nexus.shell().run(ROTATE + " --path tenants/shop/unread").out()).doesNotContain("_unknown");
    assertThat(paths).map(DebtRotationIT::requests).containsExactly(1L, 0L, 0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--dry-run", "--yes", "--rotate --actor ann", "--rotate --login ann", "--rotate --path=",
      "--rotate --login="})
  void invalidFlagsAreRejected(String flags) {
    assertThat(nexus.shell().run("audit rotation-debt " + flags).exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void noticeOfUnrotatedKeysOmitsDatabaseUser() {
    assertThat(nexus.run("secret put tenants/advice/db username=shop_a password=p token=t",
        "secret rotation set tenants/advice/db --target db").err()).contains("can stay in rotation-debt: token.");
  }

  /** Lets an identity of the tenant's name derive the key URL in the secret env, read the password, and lose its access. */
  private static String createWithLeaversKey(String tenant) {
    String root = "tenants/" + tenant + "/";
    String path = create(root + "db", "password=Xq7-" + tenant + "-k3Jx9");
    nexus.run("secret put " + root + "env URL=db://app:Xq7-" + tenant + "-k3Jx9@db");
    allow(tenant, root + ".*", "read,write");
    assertThat(nexus.shell(tenant)
        .run("secret rotation set " + path + " --derive " + root + "env#URL=db://app:{{password|url}}@db").exitCode())
        .isZero();
    nexus.expose(tenant, path);
    return path;
  }

  private static void allow(String name, String paths, String permissions) {
    nexus.run(
        "policy create --name %1$s --spiffe-id-pattern ^spiffe://spike[.]ist/%1$s$ --path-pattern ^%2$s$ --permissions %3$s"
            .formatted(name, paths, permissions));
  }

  private static boolean controllerMayWriteDerivedKey(String path) {
    return !nexus.admin.call(RotationEndpoints.DERIVED_KEY_GRANTS, new ReadMetadataRequest(path)).grants().isEmpty();
  }

  @Test
  void planNamesTakeoversAndCopiesThatBreak() {
    String path = createWithLeaversKey("lead");
    nexus.run("secret put tenants/lead/worker .env=URL=db://app:Xq7-lead-k3Jx9@db",
        "secret put tenants/reports/db pass=Xq7-lead-k3Jx9");

    assertThat(nexus.shell().run(ROTATE + " --path tenants/lead --dry-run").out()).contains(
        "take over the derived key tenants/lead/env#URL=db://app:{{password|url}}@db", "tenants/lead/worker#.env",
        "tenants/reports/db#pass",
        "another secret's rotation updates URL");
    assertThat(controllerMayWriteDerivedKey(path)).isFalse();

    assertThat(nexus.shell().run(ROTATE + " --path tenants/lead").err()).contains("took over",
        "tenants/lead/worker#.env");
    assertThat(controllerMayWriteDerivedKey(path)).isTrue();
  }

  @Test
  void keyThatItsAuthorStillReadsIsNotTakenOver() {
    String path = createWithLeaversKey("mover");
    allow("mover", "tenants/mover/env", "read");

    assertThat(nexus.shell().run(ROTATE + " --path tenants/mover").err())
        .contains("breaks the derived key tenants/mover/env#URL", "can still read")
        .doesNotContain("rotation updates URL");

    assertThat(controllerMayWriteDerivedKey(path)).isFalse();
    assertThat(requests(path)).isOne();
  }

  @Test
  void revocationNamesOnlyCopiesThatCallerMayRead() {
    String path = createWithLeaversKey("single");
    nexus.run("secret put tenants/single/copy pass=Xq7-single-k3Jx9",
        "secret put tenants/foreign/copy pass=Xq7-single-k3Jx9");
    String revoke = "secret rotate " + path + " --revoke --wait 0";

    assertThat(nexus.run(revoke).err()).contains("tenants/single/copy#pass", "tenants/foreign/copy#pass",
        "tenants/single/env#URL");
    assertThat(nexus.shell("spike/pilot/scope/tenants/single").run(revoke).err())
        .contains("tenants/single/copy#pass", "may break more")
        .doesNotContain("foreign");
  }
}
