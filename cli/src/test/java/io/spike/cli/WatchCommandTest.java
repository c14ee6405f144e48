package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchCommandTest {

  private static final String CHANGES = "{'position':'1.7'}\n{'position':'1.8','time':'2026-01-02T03:04:05.6Z',"
      + "'kind':'SecretDeleted','path':'app/db','versions':[1,2]}\n{'position':'1.9','time':'2026-01-02T03:04:06Z',"
      + "'kind':'PolicyWritten','tenant':'acme','policy':'readers','versions':[3]}\n";

  @RegisterExtension
  final FakeNexus nexus = new FakeNexus();
  private final Shell shell = nexus.shell();

  @Test
  void changeIsPrintedAsTextOrJsonLine() {
    nexus.respond("/v1/watch?path=app", 200, CHANGES)
        .respond("/v1/watch?path=app&from=1.9", 410, "{}");
    Result people = shell.run("watch app");
    assertThat(people.out()).isEqualTo("1.8  2026-01-02T03:04:05.600Z  SecretDeleted  app/db  v1  v2\n"
        + "1.9  2026-01-02T03:04:06Z  PolicyWritten  policy readers of tenant acme  v3\n");
    assertThat(people.exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(shell.run("watch app -f json").out())
        .isEqualTo(CHANGES.substring(CHANGES.indexOf('\n') + 1).replace('\'', '"'));
  }

  @Test
  void includeFlagRequestsMetadataAndExpiryEvents() {
    nexus.respond("/v1/watch?include=metadata,expiry", 410, "{}").respond("/v1/watch?include=expiry", 410, "{}");
    shell.run("watch --include expiry,metadata");
    shell.run("watch --include expiry");
    assertThat(nexus.requests).containsExactly("/v1/watch?include=metadata,expiry", "/v1/watch?include=expiry");
  }

  @Test
  void watchExitsWhenStdoutCloses() {
    nexus.respond("/v1/watch", 200, CHANGES);
    shell.stdoutClosed = true;
    assertThat(shell.run("watch")).isEqualTo(
        new Result(ExitCode.UNAVAILABLE, "", "Error: cannot write to standard output.\n"));
  }

  @Test
  void revocationEndsWatchAsDenied() {
    nexus.respond("/v1/watch", 200,
        CHANGES + "{'position':'1.11','err':'access_unauthorized'}\n");
    Result ended = shell.run("watch --request-id my-id");
    assertThat(ended.exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(ended.out()).endsWith("v3\n");
    assertThat(ended.err())
        .isEqualTo("Error: Permission denied: read access was revoked. For the reason, an administrator "
            + "can run: spike why my-id\n");
    nexus.respond("/v1/watch", 401, "{'err':'access_unauthorized'}");
    assertThat(shell.run("watch --request-id my-id").err()).startsWith("Error: Unauthorized access.");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      watch --from 7   | --from: position '7' is not of the form <epoch>.<sequence>.
      watch --include labels  | --include: use metadata, expiry, or both separated by a comma.
      watch --include expiry, | --include: use metadata, expiry, or both separated by a comma.
      watch -f yaml    | this command does not support YAML; use -f json for one object per line.
      watch --exec=x   | unknown flag '--exec' for 'spike watch'; use 'spike run --watch PATH --reload COMMAND'.
      """)
  void invalidArgumentsAreUsageErrors(String command, String message) {
    assertThat(shell.run(command)).isEqualTo(new Result(ExitCode.USAGE, "", "Error: " + message + "\n"));
  }
}
