package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ListNamesRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.cli.command.Console;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Undoes mistakes as an editor, who has neither a role nor the write permission. Results are read through the Vault API. */
@ExtendWith(RealNexus.Shared.class)
class UndoIT {

  private static final AtomicInteger TEAMS = new AtomicInteger();
  private static final String EDITOR = "read,list,put,delete,undelete";

  private final RealNexus nexus;
  private final String team = "undo-" + TEAMS.incrementAndGet();
  private final String folder = "tenants/undo/" + team + "/";
  private final Shell editor;

  UndoIT(RealNexus nexus) {
    this.nexus = nexus;
    this.editor = nexus.shell(team);
    grant(EDITOR);
  }

  @AfterEach
  void deletePolicy() {
    nexus.admin.deletePolicy(team, OptionalLong.empty());
  }

  @Test
  void undeleteRestoresOnlyLatestDeletion() {
    put("a=1", "a=2", "a=leaked", "sub/b=1", "c=1", "retired=1");
    run(0, "secret delete ~a -v 3");
    run(0, "secret delete ~retired --all");
    String undo = printedCommand(run(0, "secret delete -r ~ --yes"));
    put("c=new");

    assertThat(run(10, "secret undelete -r ~ --dry-run").out()).contains("undelete versions 1, 2", "changed again");
    run(1, undo);
    assertThat(read("sub/b")).containsExactly("404");
    // An interrupted run has restored this one.
    run(0, "secret undelete ~sub/b");
    for (String command : List.of(undo, undo, "secret undelete -r ~")) {
      run(5, command + " --yes");
      assertThat(read("a?version=1", "a?version=2", "a", "sub/b", "c", "retired"))
          .containsExactly("1", "2", "404", "1", "new", "404");
    }
  }

  @Test
  void repeatedUndeleteKeepsLaterDeletion() {
    put("a=1", "b=1");
    String before = position();
    String undo = printedCommand(run(0, "secret delete -r ~ --yes --context prod"));
    assertThat(undo).endsWith(" --context prod");
    run(0, "secret undelete -r ~ --yes");
    run(0, "secret delete ~b");

    run(0, undo + " --yes");
    assertThat(read("a", "b")).containsExactly("1", "404");

    run(0, "secret delete ~a");
    run(0, "secret undelete -r ~ --yes --since " + before);
    assertThat(read("a", "b")).containsExactly("1", "1");
    run(4, "secret undelete -r ~ --deletion 0123456789ab");
    run(4, "secret undelete -r ~typo");
  }

  @Test
  void rollbackOfCopyKeepsLaterWrites() {
    put("test/a=bad", "test/b=bad", "test/new=bad", "test/retired=bad", "prod/a=1", "prod/b=1", "prod/retired=1",
        "prod/retired=2");
    nexus.callVault("DELETE", "secret/data/" + folder + "prod/retired", "");
    String undo = printedCommand(run(0, "secret copy -r ~test ~prod --overwrite")) + " --yes";
    put("prod/b=fixed", "prod/later=1");

    run(5, undo);
    run(5, undo);
    assertThat(read("prod/a", "prod/b", "prod/new", "prod/retired", "prod/later"))
        .containsExactly("1", "fixed", "404", "404", "1");
    assertThat(nexus.admin.readMetadata(folder + "prod/a").currentVersion()).isEqualTo(3);

    run(0, undo + " --overwrite");
    assertThat(read("prod/b", "prod/later")).containsExactly("1", "1");
  }

  @Test
  void rollbackOfKeyCopy() {
    put("test/a=bad", "prod/a=1");
    run(0, printedCommand(run(0, "secret copy ~test/a ~prod/a --key v --overwrite")) + " --yes");
    assertThat(read("prod/a")).containsExactly("1");
  }

  @Test
  @Tag("nightly")
  void rollbackOfTenantImport(@TempDir Path directory) throws Exception {
    try (RealNexus source = new RealNexus(directory)) {
      Path file = directory.resolve("export");
      String export = "tenant export undone --for " + nexus.admin.tenants().importKey() + " --output " + file;
      source.run("secret put tenants/undone/a v=1", export);
      nexus.run("tenant import " + file);
      source.run("secret put tenants/undone/a v=bad", "secret put tenants/undone/a v=worse", export);

      nexus.run(printedCommand(nexus.run("tenant import " + file)) + " --yes");
      assertThat(nexus.run("secret get tenants/undone/a v").out()).isEqualTo("1\n");
    }
  }

  @Test
  void rollbackOfMoveRestoresSource() {
    put("old/a=1", "old/a=2");
    run(0, printedCommand(run(0, "secret move -r ~old ~new")) + " --yes");
    assertThat(read("old/a", "old/a?version=1", "new/a")).containsExactly("2", "1", "404");
  }

  @Test
  void rollbackOfMoveKeepsOnlyRemainingCopy() {
    put("old/a=1", "old/b=2", "old/c=3");
    String undo = printedCommand(run(0, "secret move -r ~old ~new")) + " --yes";
    nexus.run("secret destroy " + folder + "old/b --all");

    run(5, undo);
    run(5, undo);
    assertThat(read("old/a", "new/a", "new/b", "old/c", "new/c")).containsExactly("1", "404", "2", "3", "404");
  }

  @Test
  void rollbackOfFolderMoveKeepsOnlyCopyOfEachLostSource() {
    put("old/a/db=1", "old/b/db=2", "old/c/db=3", "old/d/db=4", "old/e/db=5");
    String undo = printedCommand(run(0, "secret move -r ~old ~new")) + " --yes";
    nexus.run("secret destroy " + folder + "old/c/db --all", "secret destroy " + folder + "old/d/db --all");

    run(5, undo);
    assertThat(read("new/a/db", "new/b/db", "new/c/db", "new/d/db", "new/e/db")).containsExactly("404", "404", "3", "4",
        "404");
  }

  @Test
  void rollbackReachesVaultClientsAfterBadVersionWasRemoved() {
    put("deleted=1", "destroyed=1");
    String before = position();
    put("deleted=bad", "destroyed=bad");
    nexus.run("secret delete " + folder + "deleted", "secret destroy " + folder + "destroyed -v 2");
    String undo = "secret rollback -r ~ --yes --as-of " + before + " --until " + position();

    run(0, undo);
    assertThat(read("deleted", "destroyed", "deleted?version=2")).containsExactly("1", "1", "404");
    assertThat(run(0, undo).out()).contains("Nothing to undo");
  }

  @Test
  void destructionDuringPromptIsNotReportedAsUndone() {
    put("a=1", "b=1", "b=2");
    run(0, "secret delete -r ~ --yes");

    assertThat(confirmAfter(() -> nexus.run("secret destroy " + folder + "b -v 2"), "secret", "undelete", "-r", folder))
        .isEqualTo(5);
    assertThat(read("a", "b")).containsExactly("1", "404");
  }

  @Test
  void editorChangesValuesOfLabeledSecret() {
    nexus.run("secret put " + folder + "a v=1 --label tier=web");
    for (String command : List.of("put ~a v=2", "patch ~a v=3", "rollback ~a -v 2", "copy ~a ~b --no-metadata",
        "patch ~b other=1", "copy ~b ~a --key other", "move ~b ~c")) {
      run(0, "secret " + command);
    }
    assertThat(read("a", "b", "c")).containsExactly("2", "404", "2");
  }

  @Test
  void editorIsToldWhatNeedsOwner() {
    put("limited=1");
    String binding = " --type workload --spiffe-id spiffe://spike.ist/" + team;
    nexus.run("secret put " + folder + "sub/labeled v=1 --label tier=web",
        "secret metadata put " + folder + "limited --max-versions 3", "secret put " + folder + "bound v=1" + binding,
        "secret put " + folder + "bound2 other=1" + binding, "secret put " + folder + "early v=1 --not-before 1d");
    editor.input = nexus.run("export " + folder + "sub/ --format json").out().getBytes(StandardCharsets.UTF_8);
    put("sub/labeled=2");

    assertThat(List.of("apply -f -", "secret copy ~sub/labeled ~new", "secret move -r ~sub ~new",
        "secret move ~limited ~new", "secret copy ~bound ~bound2 --key v", "secret copy ~early ~new --key v",
        "secret put ~new v=1 --label a=b", "secret metadata put ~limited --max-versions 4",
        "secret metadata put ~limited --max-versions 4 --label a=b", "secret destroy ~limited --all"))
        .allSatisfy(command -> assertThat(run(3, command).err()).contains("level 'owner'").doesNotContain("\\n"));
    assertThat(read("sub/labeled", "limited", "new")).containsExactly("2", "1", "404");
  }

  @Test
  void rollbackOfApplyAndEnvFile() {
    put("a=1");
    Shell admin = nexus.shell();
    admin.input = admin.run("export " + folder + " --format json").out().getBytes(StandardCharsets.UTF_8);
    put("a=2", "pruned=1");
    nexus.run("secret metadata put " + folder + "a --label tier=web");

    assertThat(run(0, printedCommand(admin.run("apply -f - --prune")) + " --yes").err()).contains("metadata");
    assertThat(read("a", "pruned")).containsExactly("2", "1");

    editor.input = "v=bad\n".getBytes(StandardCharsets.UTF_8);
    run(0, printedCommand(run(0, "secret put ~a --env-file -")) + " --yes");
    assertThat(read("a")).containsExactly("2");
  }

  @Test
  void rollbackKeepsConcurrentWritesOfOthers() {
    put("a=1", "b=1");
    String before = position();
    put("a=good", "b=good");
    run(0, "secret put ~a v=bad");

    run(1, "secret rollback -r ~ --as-of " + position() + " --until " + before);
    run(0, "secret rollback -r --all --yes --as-of " + before + " --actor spiffe://spike.ist/" + team);
    assertThat(read("a", "b")).containsExactly("good", "good");
  }

  @Test
  void writeDuringPromptIsKept() {
    put("a=1", "b=1");
    String before = position();
    put("a=bad", "b=bad");

    assertThat(confirmAfter(() -> put("a=fixed"), "secret", "rollback", "-r", folder, "--as-of", before))
        .isEqualTo(5);
    run(5, "secret rollback -r ~ --yes --as-of " + before);
    assertThat(read("a", "b")).containsExactly("fixed", "1");
  }

  @Test
  void rollbackListsWhatNeedsPilot() {
    nexus.run("secret metadata put " + folder + "dropped --max-versions 1");
    put("dropped=1", "destroyed=1", "replaced=1");
    String before = position();
    run(0, "secret delete ~replaced");
    put("dropped=bad", "replaced=bad");
    nexus.run("secret destroy " + folder + "destroyed --all");

    String out = run(5, "secret rollback -r ~ --yes --as-of " + before + " --until " + position()).out();
    assertThat(out).contains("needs a pilot", "values were destroyed");
    assertThat(read("dropped", "replaced")).containsExactly("bad", "1");

    nexus.run(out.lines().filter(line -> line.contains("spike tenant restore")).findFirst().orElseThrow()
        .replace("  spike ", "") + " --yes");
    assertThat(read("dropped")).containsExactly("1");
  }

  @Test
  void planRevealsOnlyWhatCallerMayRead() {
    put("guessed=1", "missed=1");
    String rollback = "secret rollback -r ~ --yes --as-of " + position();
    put("guessed=1", "missed=2");

    grant("metadata,put");
    assertThat(run(5, rollback).out().lines().filter(line -> line.contains("needs a pilot"))).hasSize(2);
    grant("list");
    Shell.Result listed = run(5, rollback);
    assertThat(listed.out()).doesNotContain("version", "spiffe");
    assertThat(listed.err()).contains("not checked");
    grant("put");
    assertThat(run(4, rollback).toString()).doesNotContain("missed");
    assertThat(read("missed")).containsExactly("2");
  }

  @Test
  @Tag("nightly")
  void deletionSpansPages() {
    RealNexus.forEachConcurrently(0, 501, i -> write(folder + i, "1"));
    run(0, "secret delete -r ~ --yes");
    run(0, "secret undelete -r ~ --yes");
    assertThat(nexus.admin.names(new ListNamesRequest(folder, true, "", false, "", 0)).names()).hasSize(501);
  }

  @Test
  void superuserRestoresTenantPolicy() {
    put("a=1");
    Shell pilot = nexus.shell("spike/pilot/scope/tenants/undo");
    pilot.run("policy create --name lost --spiffe-id-pattern ^spiffe://spike\\.ist/lost$ --permissions read "
        + "--path-pattern ^" + folder + "a$");
    String before = position();
    assertThat(pilot.run("policy delete lost --yes").exitCode()).isZero();
    Shell admin = nexus.shell();

    assertThat(admin.run("policy get lost --as-of " + before).err()).contains("spike config export");
    assertThat(admin.run("config export --as-of " + before).err()).contains("--kind Policy");
    admin.input = nexus.run("config export --tenant undo --kind Policy --as-of " + before).out()
        .getBytes(StandardCharsets.UTF_8);
    assertThat(admin.run("config apply -f - --yes").exitCode()).isZero();
    assertThat(nexus.shell("lost").run("secret get " + folder + "a v").out()).isEqualTo("1\n");
  }

  @Test
  @Tag("nightly")
  void superuserRestoresEarlierLevelOfGrant() {
    String grant = "access grant spiffe://spike.ist/tenant/regranted/app tenants/regranted/a --as ";
    nexus.run("secret put tenants/regranted/a v=1", grant + "editor");
    String before = position();
    nexus.run(grant + "reader");
    Shell app = nexus.shell("tenant/regranted/app");
    assertThat(app.run("secret put tenants/regranted/a v=2").exitCode()).isEqualTo(3);

    Shell admin = nexus.shell();
    admin.input = nexus.run("config export --tenant regranted --kind Policy --as-of " + before).out()
        .getBytes(StandardCharsets.UTF_8);
    assertThat(admin.run("config apply -f - --yes")).returns(0, Shell.Result::exitCode);
    assertThat(app.run("secret put tenants/regranted/a v=2").exitCode()).isZero();
  }

  @Test
  void wrongCommandsNameRightOne() {
    put("sub/a=1");
    assertThat(run(3, "tenant restore ~ --as-of " + position()).err()).contains("spike secret rollback -r " + folder);
    assertThat(nexus.shell().run("tenant restore " + team + " --as-of " + position()).err()).contains(team + "/");
    assertThat(run(4, "secret get ~sub").err()).contains("is a folder", "spike secret list");
    assertThat(run(4, "secret undelete ~sub/").err()).contains("-r");
    grant("get");
    assertThat(run(4, "secret get ~sub").err()).doesNotContain("folder");
  }

  private void grant(String permissions) {
    nexus.admin.putPolicy(new PutPolicyRequest(team, "^spiffe://spike\\.ist/" + team + "$", "^" + folder + ".*$",
        List.of(permissions.split(",")), OptionalLong.empty()));
  }

  /** Runs a command as the editor; {@code ~} stands for the folder. */
  private Shell.Result run(int exitCode, String command) {
    Shell.Result result = editor.run(command.replace("~", folder));
    assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(exitCode);
    return result;
  }

  /** Runs a command as the editor, and makes a change while it prompts. Returns the exit code. */
  private int confirmAfter(Runnable change, String... command) {
    InputStream reply = new ByteArrayInputStream(new byte[]{'y'}) {
      @Override
      public synchronized int read() {
        if (available() > 0)
          change.run();
        return super.read();
      }
    };
    Console quiet = editor.console();
    return Spike.run(command,
        new Console(reply, quiet.out(), quiet.err(), quiet.environment(), quiet.directory(), true, quiet.connector()));
  }

  private static String printedCommand(Shell.Result result) {
    assertThat(result.err()).contains("to undo");
    return result.err().replaceFirst("(?s).*to undo.*run: spike ([^\n]*).*", "$1");
  }

  private String position() {
    nexus.admin.names(new ListNamesRequest(folder, false, "", false, "", 1));
    return String.valueOf(nexus.admin.position());
  }

  /** Writes each {@code name=value} as a superuser. */
  private void put(String... secrets) {
    for (String secret : secrets) {
      String[] pair = secret.split("=", 2);
      write(folder + pair[0], pair[1]);
    }
  }

  private void write(String path, String value) {
    nexus.admin.writeJson(new WriteJsonRequest(path, ("{\"v\":\"" + value + "\"}").getBytes(StandardCharsets.UTF_8),
        false, OptionalLong.empty()));
  }

  /** The values, or the status of a failed read. */
  private List<String> read(String... names) {
    return Stream.of(names).map(name -> nexus.sendVault("GET", "secret/data/" + folder + name, "", ""))
        .map(response -> response.statusCode() == 200
            ? response.body().replaceFirst("(?s).*\"v\":\"([^\"]*).*", "$1")
            : Integer.toString(response.statusCode()))
        .toList();
  }

  @Test
  void tenantRestoreAlsoServesVaultClientsAfterTheBadVersionWasDeleted() {
    String path = "tenants/undo-hidden/db";
    nexus.run("secret put " + path + " k=good");
    Instant before = nexus.admin.readMetadata(path).secret().lastUpdated();
    nexus.run("secret put " + path + " k=bad", "secret delete " + path,
        "tenant restore tenants/undo-hidden/ --yes --as-of " + before);
    assertThat(nexus.sendVault("GET", "secret/data/" + path, "", "").body()).contains("good");
  }

  @Test
  void secretThatIsDeletedAgainDuringThePromptStaysDeleted() {
    nexus.run("secret put " + folder + "db k=v", "secret put " + folder + "mail k=v",
        "secret delete -r " + folder + " --yes");
    editor.terminal = true;
    editor.input = "y\n".getBytes(UTF_8);
    editor.beforeInput = () -> nexus.run("secret undelete " + folder + "db", "secret delete " + folder + "db");

    assertThat(editor.run("secret undelete -r " + folder).exitCode()).isEqualTo(5);
    assertThat(nexus.sendVault("GET", "secret/data/" + folder + "db", "", "").statusCode()).isEqualTo(404);
    assertThat(nexus.sendVault("GET", "secret/data/" + folder + "mail", "", "").statusCode()).isEqualTo(200);
  }
}
