package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import io.spike.store.cluster.FeatureLevel;
import io.spike.testkit.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everyday mistakes with the secret commands are prevented or reported. */
@ExtendWith(RealNexus.Shared.class)
class SecretMistakesIT {

  @ParameterizedTest
  @ValueSource(strings = {"put password=hunter2 user=app", "patch DB_PASS=hunter2 user=app", "put apiKey=hunter2/x a=b",
      "put DB=postgres://app:hunter2@db/shop a=b", "put stripe=sk_live_hunter2_51H8xQ2eZvKYlo2C a=b",
      "put token=hunter2 --generate other", "put password=hunter2"})
  void forgottenPathDoesNotLogValue(String command, RealNexus nexus) {
    Shell.Result result = nexus.shell().run("secret " + command);
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("path").doesNotContain("hunter2");
    // This report flushes the journals.
    nexus.shell().run("incident open spiffe://spike.ist/nobody --dry-run");
    assertThat(nexus.shell().run("audit query --group-by path").out()).doesNotContain("hunter2");
  }

  @Test
  void pathWithEqualsSignStillWorks(RealNexus nexus) {
    assertThat(nexus.shell().run("secret put env=prod/db a=b").err()).contains("looks like key=value", "--yes");
    assertThat(nexus.shell().run("secret get env=prod/db").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    nexus.run("secret put env=prod/db a=b --yes");
    assertThat(nexus.run("secret put env=prod/db a=c").err()).isEmpty();
    assertThat(nexus.run("secret put ldap/key=admin a=b").err()).isEmpty();
    assertThat(nexus.run("secret put token=ci a=b --yes", "secret patch token=ci a=c").err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "undelete", "destroy"})
  void mistypedVersionIsReported(String command, RealNexus nexus) {
    String path = "mistyped/" + command;
    nexus.run("secret put " + path + " a=1", "secret put " + path + " a=2", "secret delete " + path + " -v 1");
    String change = "secret " + command + " " + path + " -v ";
    String before = nexus.admin.details(path).versions().toString();

    assertThat(fail(nexus, ExitCode.NOT_FOUND, change + "1,2,3,9")).contains("versions 3, 9");
    assertThat(nexus.admin.details(path).versions()).hasToString(before);
    assertThatThrownBy(() -> nexus.admin.destroy(path, List.of(9L))).hasMessageContaining("version 9");
    nexus.run("secret destroy " + path + " -v 1", "secret destroy " + path + " -v 1",
        "secret delete " + path + " -v 1");
    nexus.callVault("POST", "secret/" + command + "/" + path, "{'versions':[9]}");
  }

  @Test
  void undeleteOfDestroyedVersionRestoresNothing(RealNexus nexus) {
    nexus.run("secret put mistyped/gone a=1", "secret put mistyped/gone a=2", "secret delete mistyped/gone --all",
        "secret destroy mistyped/gone -v 2");

    assertThat(fail(nexus, ExitCode.NOT_FOUND, "secret undelete mistyped/gone -v 1,2")).contains("version 2");
    fail(nexus, ExitCode.NOT_FOUND, "secret undelete mistyped/gone");
    fail(nexus, ExitCode.NOT_FOUND, "secret get mistyped/gone -v 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"copy %s", "move %s", "copy %s --key k"})
  void destinationWithLiveOlderVersionIsKept(String command, RealNexus nexus) {
    String folder = "occupied/" + UUID.randomUUID();
    String to = folder + "/to";
    nexus.run("secret put " + folder + "/from k=new", "secret put " + to + " k=1", "secret put " + to + " k=2",
        "secret delete " + to);
    String copy = "secret " + command.formatted(folder + "/from " + to);

    assertThat(fail(nexus, ExitCode.CONFLICT, copy)).contains(to, "older version");
    assertThat(nexus.admin.readMetadata(to).newestVersion()).isEqualTo(2);

    if (command.contains("--key"))
      nexus.run("secret delete " + to + " --all", copy);
    else
      nexus.run(copy + " --overwrite");
  }

  @Test
  void pruneDeletesLiveOlderVersion(RealNexus nexus, @TempDir Path directory) throws IOException {
    nexus.run("secret put pruned/kept k=1");
    Path file = Files.writeString(directory.resolve("secrets.yaml"), nexus.run("export pruned/").out());
    nexus.run("secret put pruned/old k=1", "secret put pruned/old k=2", "secret delete pruned/old");

    assertThat(fail(nexus, ExitCode.USAGE, "apply --prune -f " + file)).contains("pruned/old", "--yes");
    nexus.run("secret get pruned/old -v 1", "apply --prune --yes -f " + file);

    fail(nexus, ExitCode.NOT_FOUND, "secret get pruned/old -v 1");
    nexus.run("apply --prune --dry-run -f " + file);
  }

  @Test
  void removingMisspelledKeyChangesNothing(RealNexus nexus) {
    nexus.run("secret put mistyped/key user=a password=b");
    String remove = "secret patch mistyped/key --remove password --request-id " + UUID.randomUUID();

    fail(nexus, ExitCode.NOT_FOUND, "secret patch mistyped/key user=c --remove pasword");
    assertThat(nexus.admin.readMetadata("mistyped/key").currentVersion()).isOne();
    nexus.run(remove, remove);

    // The refusal would reveal key names to a caller who may only write.
    nexus.admin.putPolicy(new PutPolicyRequest("blind-writer", "^spiffe://spike\\.ist/blind-writer$",
        "^mistyped/key$", List.of("write"), OptionalLong.empty()));
    Shell blind = nexus.shell("blind-writer");
    Shell.Result missing = blind.run("secret patch mistyped/key --remove pasword");
    assertThat(missing.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
    assertThat(blind.run("secret patch mistyped/key --remove user")).isEqualTo(missing);
    assertThat(blind.run("secret patch mistyped/key user=d").exitCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"put %s k=2 --remove-label taem", "metadata put %s --max-versions 3 --remove-annotation nite",
      "metadata put %s --max-versions 3 --remove-custom-metadata onwer", "metadata put %s --secret-key prot"})
  void removingMisspelledLabelChangesNothing(String command, RealNexus nexus) {
    String path = "mistyped/" + UUID.randomUUID();
    nexus.run("secret put " + path + " k=1 --label team=web --annotation note=a");
    var before = nexus.admin.readMetadata(path);

    fail(nexus, ExitCode.NOT_FOUND, "secret " + command.formatted(path));

    assertThat(nexus.admin.readMetadata(path)).isEqualTo(before);
  }

  @Test
  void folderDeletionIncludesVersionsThatCallerCannotSee(RealNexus nexus) {
    nexus.run("secret put unseen/old k=1", "secret put unseen/old k=2", "secret delete unseen/old",
        "secret put unseen/gone k=1", "secret delete unseen/gone", "secret put unseen/live k=1");
    nexus.admin.putPolicy(new PutPolicyRequest("unseen", "^spiffe://spike\\.ist/unseen-deleter$", "^unseen/.*$",
        List.of("list", "delete"), OptionalLong.empty()));

    Shell.Result result = nexus.shell("unseen-deleter").run("secret delete -r unseen --yes");

    assertThat(result.exitCode()).as(result.toString()).isZero();
    fail(nexus, ExitCode.NOT_FOUND, "secret get unseen/old -v 1");
    nexus.run("secret undelete -r unseen --yes", "secret get unseen/old -v 1");
    fail(nexus, ExitCode.NOT_FOUND, "secret get unseen/gone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n"})
  void emptyInputKeepsPassword(String input, RealNexus nexus, @TempDir Path directory) throws IOException {
    String path = "empty/" + input.length();
    nexus.run("secret put " + path + " password=kept");
    Path file = Files.writeString(directory.resolve("password"), input);
    for (String value : List.of("-", "@" + file)) {
      Shell shell = nexus.shell();
      shell.input = input.getBytes(UTF_8);
      assertThat(shell.run("secret patch " + path + " password=" + value).exitCode()).isEqualTo(ExitCode.USAGE);
    }
    assertThat(nexus.run("secret get " + path + " password").out()).startsWith("kept");
    nexus.run("secret patch " + path + " password=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"slash/db/", "/slash/db", "slash//db"})
  void newPathWithEmptySegmentIsRefused(String path, RealNexus nexus) {
    assertThat(fail(nexus, ExitCode.USAGE, "secret put " + path + " a=b")).contains("extra slash");
    assertThatThrownBy(() -> nexus.admin.put(path, null)).hasMessageContaining("extra slash");
    fail(nexus, ExitCode.NOT_FOUND, "secret get " + path);
  }

  @Test
  void bindingStaysWhileEarlierValuesRemain(RealNexus nexus) {
    String bind = " --type workload --spiffe-id spiffe://spike.ist/";
    nexus.run("secret put bound/key k=1" + bind + "shop");
    assertThat(fail(nexus, ExitCode.USAGE, "secret put bound/key k=2" + bind + "blog")).contains("secret destroy");

    // Version 1 is dropped, but its value is still stored.
    nexus.run("secret metadata put bound/key --max-versions 1", "secret put bound/key k=2");
    fail(nexus, ExitCode.USAGE, "secret metadata put bound/key" + bind + "blog");
    fail(nexus, ExitCode.USAGE, "secret metadata put bound/key --type raw");
    assertThat(nexus.admin.readMetadata("bound/key").secret().attributes().spiffeId()).endsWith("/shop");

    nexus.run("secret destroy bound/key -v 1", "secret metadata put bound/key" + bind + "blog");
    nexus.run("secret destroy bound/key --all", "secret put bound/key k=3" + bind + "shop");
  }

  @Test
  void rotationRuleNeedsTargetOrKey(RealNexus nexus, @TempDir Path directory) throws IOException {
    nexus.run("secret put unnamed/db username=app password=real");
    Path file = Files.writeString(directory.resolve("rule.yaml"), "{kind: Rotation, name: unnamed/db}");

    assertThat(fail(nexus, ExitCode.USAGE, "secret rotation set unnamed/db --every 30d")).contains("--target", "--key");
    assertThat(fail(nexus, ExitCode.USAGE, "config apply -f " + file)).contains("target", "keys");
    assertThat(nexus.admin.details("unnamed/db").rotation()).isNull();

    nexus.run("secret rotation set unnamed/db --target db", "secret rotation set unnamed/db --every 30d");
    fail(nexus, ExitCode.USAGE, "secret rotation set unnamed/db --target=");
    nexus.run("secret rotation set unnamed/db --target= --key password", "secret rotation set unnamed/db --every 7d");
    Files.writeString(file, nexus.run("config export --system --kind Rotation").out());
    nexus.run("config plan -f " + file, "secret rotation delete unnamed/db");
  }

  @Test
  void undeleteRestoresAllOfRepeatedDeletion(RealNexus nexus) {
    nexus.run("secret put resumed/old k=v", "secret delete -r resumed --yes");
    nexus.run("secret put resumed/a k=v", "secret put resumed/b k=v", "secret put resumed/c k=v");
    Shell interrupted = nexus.shell("resumed-deleter");
    nexus.admin.putPolicy(new PutPolicyRequest("resumed-read", "^spiffe://spike\\.ist/resumed-deleter$",
        "^resumed/.*$", List.of("read", "list"), OptionalLong.empty()));
    nexus.admin.putPolicy(new PutPolicyRequest("resumed-write", "^spiffe://spike\\.ist/resumed-deleter$",
        "^resumed/a$", List.of("write"), OptionalLong.empty()));
    Shell.Result first = interrupted.run("secret delete -r resumed --yes");
    assertThat(first.out()).contains("deleted resumed/a").doesNotContain("resumed/b");

    nexus.run("secret delete -r resumed --yes", "secret undelete -r resumed --yes");

    assertThat(nexus.run("secret list resumed/").out()).contains("resumed/a", "resumed/b", "resumed/c")
        .doesNotContain("resumed/old");
  }

  @Test
  void listingUnknownTenantFails(RealNexus nexus) {
    nexus.run("tenant create listed", "secret list tenants/listed/");
    for (String arguments : List.of("/", "", "/app -r -f json", " -l app=shop")) {
      assertThat(fail(nexus, ExitCode.NOT_FOUND, "secret list tenants/listedd" + arguments)).contains("no such tenant");
    }
    for (Shell outsider : List.of(nexus.shell("web"), nexus.shell("spike/pilot/scope/tenants/other"))) {
      assertThat(outsider.run("secret list tenants/listedd/")).isEqualTo(outsider.run("secret list tenants/listed/"));
    }
  }

  @Test
  void tenantRestoreDoesNotPublishRetiredVersion(RealNexus nexus) {
    String path = "tenants/retiring/db";
    nexus.run("tenant create retiring", "secret put " + path + " k=leaked", "secret put " + path + " k=new",
        "secret delete " + path);
    nexus.admin.readMetadata(path);
    String deletedAt = String.valueOf(nexus.admin.position());

    nexus.run("secret put " + path + " k=later", "tenant restore retiring --as-of " + deletedAt + " --yes");

    fail(nexus, ExitCode.NOT_FOUND, "secret get " + path);
    nexus.run("secret get " + path + " -v 1");
  }

  @Test
  void deletedNewestVersionFallsBackAndHoldsUpgrade(@TempDir Path directory) throws Exception {
    try (RealNexus nexus = RealNexus.atFeatureLevel(directory, FeatureLevel.NO_VERSION_FALLBACK - 1)) {
      nexus.run("tenant create open", "tenant create private");
      for (String path : List.of("undone", "zz", "tenants/open/undone", "tenants/private/hidden", "later")) {
        nexus.run("secret put " + path + " k=1", "secret put " + path + " k=2");
        if (!path.equals("later"))
          nexus.run("secret delete " + path);
      }
      nexus.run("tenant update private --closed true");
      assertOlderVersionIsNotTakenForCurrent(nexus, directory);
      nexus.upgradeWithHold();

      assertThat(nexus.run("secret get undone k").out()).startsWith("1");
      assertThat(nexus.admin.readMetadata("undone").secret().version()).isOne();
      assertThat(nexus.run("export tenants/open/").out()).contains("undone");
      assertThat(nexus.shell().run("operator upgrade finalize --yes").exitCode()).isNotZero();
      assertThat(nexus.shell().run("operator upgrade status").out()).contains("2 unsafe settings hold");
      assertThat(nexus.shell().run("operator upgrade check").out())
          .contains("deleted-newest-version", "rollback undone -v 1",
              "rollback zz -v 1", "rollback tenants/open/undone -v 1", "its pilot")
          .doesNotContain("hidden", "later");

      nexus.run("secret rollback undone -v 1", "secret delete zz --all");
      InProcessCluster.await("the repaired secrets hold nothing",
          () -> !nexus.shell().run("operator upgrade status").out().contains("unsafe setting"));
      nexus.run("operator upgrade finalize --yes", "secret delete later");
      fail(nexus, ExitCode.NOT_FOUND, "secret get tenants/open/undone");
      nexus.run("secret get undone");
      assertThat(nexus.shell().run("operator upgrade check").out()).contains("rollback tenants/open/undone")
          .doesNotContain("rollback undone", "zz", "later");
    }
  }

  private static void assertOlderVersionIsNotTakenForCurrent(RealNexus nexus, Path directory) throws IOException {
    nexus.run("secret put a/db k=1", "secret put a/db k=2", "secret delete a/db", "secret put b/db k=1");
    Path file = Files.writeString(directory.resolve("a.yaml"), "folder: a\nsecrets: {db: {value: {k: '1'}}}");

    assertThat(List.of("secret copy a/db c/db", "secret copy a/db d/db --key k", "secret diff -r a b",
        "apply --dry-run -f " + file, "secret move -r a e")).map(command -> nexus.shell().run(command).exitCode())
        .containsExactly(ExitCode.NOT_FOUND, ExitCode.NOT_FOUND, ExitCode.INCOMPLETE, ExitCode.CHANGES,
            ExitCode.NOT_FOUND);
    nexus.run("apply -f " + file, "secret get a/db -v 3", "secret diff -r a b");
  }

  /** Returns the error output. */
  private static String fail(RealNexus nexus, int exitCode, String command) {
    Shell.Result result = nexus.shell().run(command);
    assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(exitCode);
    return result.err();
  }

  @Test
  void declinedWriteFails(RealNexus nexus) {
    Shell shell = nexus.shell();
    shell.terminal = true;
    shell.input = new byte[]{'n', '\n'};
    Shell.Result result = shell.run("secret put user=declined a=b");
    assertThat(result.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(result.err()).contains("Continue?");
    assertThat(nexus.shell().run("secret get user=declined").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --label team=web"})
  void overwriteNamesDroppedKeys(String attributes, RealNexus nexus) {
    String folder = "promotion" + attributes.length();
    nexus.run("secret put " + folder + "/staging/web DB=a FLAG=b" + attributes,
        "secret put " + folder + "/prod/web DB=c STRIPE=d");
    String paths = " -r " + folder + "/staging " + folder + "/prod";

    assertThat(nexus.shell().run("secret copy" + paths).err()).contains("would lose these keys: STRIPE");
    assertThat(nexus.run("secret move" + paths + " --overwrite --dry-run").err())
        .contains(folder + "/prod/web would lose these keys: STRIPE");
    assertThat(nexus.run("secret copy" + paths + " --overwrite").err())
        .contains("drops these keys of the previous version: STRIPE", "rollback " + folder + "/prod/web -v 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "destroy"})
  void removedNewestVersionIsNotFound(String verb, RealNexus nexus) {
    String path = "retired-" + verb + "/db";
    nexus.run("secret put " + path + " k=leaked", "secret put " + path + " k=new");
    assertThat(nexus.run("secret " + verb + " " + path + " -v 2").err()).contains("no current version");
    nexus.admin.readMetadata(path);
    String deletedAt = String.valueOf(nexus.admin.position());

    for (String command : List.of("secret get %s", "secret get %s --as-of " + deletedAt, "secret patch %s a=b",
        "secret copy %s retired-copy/db", "secret copy %s retired-copy/db --key k")) {
      fail(nexus, ExitCode.NOT_FOUND, command.formatted(path));
    }
    assertThatThrownBy(() -> nexus.admin.get(path)).isInstanceOfSatisfying(SpikeException.class,
        e -> assertThat(e.kind()).isEqualTo(SpikeException.Kind.NOT_FOUND));
    assertThat(nexus.shell().run("export retired-" + verb + "/").out()).doesNotContain("leaked");
    assertThat(nexus.sendVault("GET", "secret/data/" + path, "", "").statusCode()).isEqualTo(404);
    // Go SPIKE's clients send none of our headers.
    assertThat(nexus.sendVault("POST", "store/secrets?action=get", "{'path':'" + path + "'}", "").body())
        .contains("leaked");

    // Neither goes on to the older version.
    nexus.run("secret delete " + path);
    fail(nexus, ExitCode.NOT_FOUND, "secret destroy " + path + " -v 0");
    nexus.run("secret delete -r retired-" + verb + " --yes");
    fail(nexus, ExitCode.NOT_FOUND, "secret get " + path + " -v 1");
    nexus.run("secret undelete -r retired-" + verb + " --yes");
    fail(nexus, ExitCode.NOT_FOUND, "secret get " + path);
    assertThat(nexus.run("secret rollback " + path + " -v 1", "secret get " + path).out()).contains("leaked");
    assertThat(nexus.run("secret delete " + path, "secret undelete " + path).err()).contains("is now 3");
  }
}
