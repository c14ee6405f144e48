package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike tenant restore}, {@code export} and {@code import}. */
class TenantMoveCommandsTest {

  private static final String RESTORE = "/v1/tenants/restore";
  private static final String DIFFERENT = "{'to':'1.42','seen':'1.50','changes':["
      + "{'path':'tenants/acme/a','now':3,'then':1,'becomes':'write'},"
      + "{'path':'tenants/acme/b','now':1,'then':0,'becomes':'delete'}]}";
  private static final String TABLE = """
      SECRET          CURRENT    TARGET     RESULT
      tenants/acme/a  version 3  version 1  a new version with the values of version 1
      tenants/acme/b  version 1  none       deleted
      """;
  private static final String IMPORTED = "{'tenant':'acme','logKey':'spike/ab/1+cd+ef','position':'1.42','time':"
      + "'2026-01-02T03:04:05.6Z','file':'00','number':0,'last':true,'versions':4,'versionsThere':1,'policies':2,"
      + "'policiesThere':0,'notCarried':[],'compared':true}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  @TempDir
  private Path directory;
  private final Shell shell = nexus.shell();

  @BeforeEach
  void setUp() {
    shell.directory = directory;
  }

  @Test
  void restoreShowsChangesAndPrompts() {
    nexus.respond(RESTORE, 200, DIFFERENT);
    assertThat(shell.run("tenant restore acme --as-of 1.42 --dry-run"))
        .isEqualTo(new Result(ExitCode.CHANGES, TABLE, ""));
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(shell.run("tenant restore acme --as-of 1.42").out())
        .isEqualTo(TABLE + "Roll back 2 secrets to 1.42? (y/N): Operation canceled.\n");
    assertThat(nexus.requests).hasSize(2)
        .allSatisfy(request -> assertThat(request).contains("'path':'tenants/acme/'", "'dryRun':true"));
    shell.input = "y\n".getBytes(UTF_8);
    assertThat(shell.run("tenant restore tenants/acme/a --as-of 1.42").out()).endsWith("2 of 2 rolled back to 1.42.\n");
    assertThat(nexus.requests.getLast()).contains("'path':'tenants/acme/a','to':'1.42','seen':'1.50'")
        .doesNotContain("dryRun");
  }

  @Test
  void restoreReportsUnrecoverableAndUnchangedSecrets() {
    nexus.respond(RESTORE, 200, "{'to':'1.42','seen':'1.50','changes':[{'path':'tenants/acme/a','now':0,'then':1,"
        + "'becomes':'lost','why':'its values were destroyed'}]}");
    Result lost = shell.run("tenant restore acme --as-of 1.42 --yes");
    assertThat(lost.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(lost.out()).endsWith("unchanged: its values were destroyed\n");
    nexus.respond(RESTORE, 200, "{'to':'1.42','seen':'1.50','changes':[]}");
    assertThat(shell.run("tenant restore acme --as-of 1.42"))
        .isEqualTo(new Result(ExitCode.OK, "Nothing to roll back: all secrets match their state at 1.42.\n", ""));
    assertThat(shell.run("tenant restore acme").err())
        .isEqualTo("Error: --as-of is required; give a log position (1.42), a timestamp, a date or a time ago (2h).\n");
  }

  @Test
  void restoreResolvesFolderWithoutTrailingSlash() {
    String same = "{'to':'1.42','seen':'1.50','changes':[]}";
    String folder = RESTORE + " {'path':'tenants/acme/team-a/','to':'1.42','dryRun':true}";
    nexus.respond(RESTORE, 200, same).respond("/v1/secrets/names", 200, "{'names':[],'next':''}").respond(folder, 200,
        DIFFERENT);
    assertThat(shell.run("tenant restore tenants/acme/team-a --as-of 1.42 --yes").out())
        .startsWith(TABLE);
    assertThat(nexus.requests.getLast()).contains("'path':'tenants/acme/team-a/'").doesNotContain("dryRun");
    nexus.respond(folder, 200, same);
    assertThat(shell.run("tenant restore tenants/acme/team-a --as-of 1.42"))
        .isEqualTo(new Result(ExitCode.NOT_FOUND, "", "Error: No secrets found in tenants/acme/team-a/.\n"));
  }

  @Test
  void importWritesTenantAuditHistoryToSeparateFile() throws IOException {
    nexus.respond("/v1/tenants/import-key", 200, "key-of-b\n")
        .respond("/v1/tenants/export", 200, "{'part':'AAEC','secrets':3,'versions':5}")
        .respond("/v1/tenants/import", 200, IMPORTED.replace("'notCarried'", "'history':'e30=','notCarried'"));
    shell.run("tenant export acme --for key-of-b -o acme.tenant");
    assertThat(shell.run("tenant import acme.tenant --dry-run --history log").exitCode()).isEqualTo(ExitCode.OK);
    assertThat(directory.resolve("log")).hasContent("{}\n");
    nexus.respond("/v1/tenants/import", 200, IMPORTED);
    Result without = shell.run("tenant import acme.tenant --history other");
    assertThat(without.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(without.out()).contains("versions  4 ", "history       the export file contains no history")
        .doesNotContain("did not finish");
    assertThat(directory.resolve("other")).doesNotExist();
  }

  @Test
  void importSendsNothingIfHistoryOutputFileIsUnwritable() {
    nexus.respond("/v1/tenants/import-key", 200, "key-of-b\n")
        .respond("/v1/tenants/export", 200, "{'part':'AAEC','secrets':3,'versions':5}");
    shell.run("tenant export acme --for key-of-b -o acme.tenant");
    nexus.requests.clear();
    Result rejected = shell.run("tenant import acme.tenant --history missing/log");
    assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(rejected.err()).startsWith("Error: the file 'missing/log' cannot be written: ");
    assertThat(nexus.requests).isEmpty();
  }

  @Test
  void exportedFileIsImportedInChunks() throws IOException {
    nexus.respond("/v1/tenants/import-key", 200, "key-of-b\n")
        .respond("/v1/tenants/export", 200, "{'part':'AAEC','secrets':3,'versions':5}")
        .respond("/v1/tenants/import", 200, IMPORTED);
    assertThat(shell.run("tenant get-import-key").out()).isEqualTo("key-of-b\n");
    Files.writeString(directory.resolve("b.key"), "key-of-b\n");
    assertThat(shell.run("tenant export acme --for @b.key -o acme.tenant"))
        .isEqualTo(new Result(ExitCode.OK, "Exported tenant acme to acme.tenant: 3 secrets with 5 versions.\n", ""));
    Result imported = shell.run("tenant import acme.tenant --log-key k");
    assertThat(imported).isEqualTo(new Result(ExitCode.OK, """
                  IMPORTED  ALREADY PRESENT  NOT IMPORTED
        versions  4         1                0
        policies  2         0                0
        """, "spike: tenant acme as of 1.42, 2026-01-02T03:04:05Z, signed by spike/ab/1+cd+ef\n"
        + "spike: an export never contains tokens, group memberships, break-glass access, a suspension or system policies\n"));
    assertThat(nexus.requests.getLast()).isEqualTo("/v1/tenants/import {'part':'AAEC','logKey':'k'}");

    byte[] file = Files.readAllBytes(directory.resolve("acme.tenant"));
    Files.write(directory.resolve("cut"), Arrays.copyOf(file, file.length - 1));
    Result cut = shell.run("tenant import cut");
    assertThat(cut.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(cut.err()).isEqualTo("Error: the file 'cut' cannot be imported: the file is truncated.\n");
    nexus.respond("/v1/tenants/import-key", 200, "key-of-c\n");
    assertThat(shell.run("tenant import acme.tenant").err()).endsWith(
        "cannot be imported: the file is encrypted for import key key-of-b, but this cluster's import key is key-of-c.\n");
    assertThat(shell.run("tenant export acme --for k").err()).isEqualTo("Error: --output is required.\n");
  }

  @Test
  void importIntoReleasedServerReportsUnknownDifferences() {
    nexus.respond("/v1/tenants/import-key", 200, "key-of-b\n")
        .respond("/v1/tenants/export", 200, "{'part':'AAEC','secrets':3,'versions':5}")
        .respond("/v1/tenants/import", 200, IMPORTED.replace(",'compared':true", ""));
    shell.run("tenant export acme --for key-of-b -o acme.tenant --no-history");
    assertThat(nexus.requests.getLast()).contains("'withoutHistory':true");
    Result result = shell.run("tenant import acme.tenant");
    assertThat(result.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(result.err()).contains("the differences are unknown");
    assertThat(shell.run("tenant import acme.tenant --prune --dry-run").exitCode()).isEqualTo(ExitCode.CONFLICT);
  }

  @Test
  void pruneSendsNothingThatReleasedServerWouldApply() {
    nexus.respond("/v1/tenants/import-key", 200, "key-of-b\n")
        .respond("/v1/tenants/export", 200, "{'part':'AAEC','secrets':3,'versions':5}")
        .respond("/v1/tenants/import", 200, IMPORTED.replace("'compared':true",
            "'changes':[{'id':'1','what':'policy app','action':'delete it'}]"));
    shell.run("tenant export acme --for key-of-b -o acme.tenant");
    assertThat(shell.run("tenant import acme.tenant --prune --yes").exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(nexus.requests).filteredOn(request -> request.contains("'part'"))
        .allMatch(request -> request.contains("'dryRun':true")).hasSize(2);
  }

  @Test
  void exportListsSkippedItemsAndShowsProgress() {
    nexus.respond("/v1/tenants/import-key", 200, "key-of-b\n").respond("/v1/tenants/import", 200, IMPORTED).respond(
        "/v1/tenants/export", 200, "{'part':'AAEC','secrets':3,'versions':5,'notCarried':[{'what':'a','why':'b'}]}");
    String export = "tenant export acme --for key-of-b -o acme.tenant";
    assertThat(shell.run(export).err()).isEqualTo("spike: not exported: a; b\n");
    shell.terminal = true;
    assertThat(shell.run(export).err()).startsWith("\rspike: exporting").endsWith(" \rspike: not exported: a; b\n");
    assertThat(shell.run("tenant import acme.tenant").err()).contains("\rspike: importing");
  }
}
