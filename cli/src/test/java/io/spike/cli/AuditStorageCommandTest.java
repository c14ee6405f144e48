package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditQuery;
import io.spike.cli.line.ExitCode;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditStorageCommandTest {

  private static final String SET = "/v1/audit/storage";
  private static final String GET = SET + "?action=get";
  private static final String LIMITED = "{'enabled':true,'sizeLimit':1048576,'warnings':['too small']}";

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();

  private final Shell shell = nexus.shell();

  @Test
  void showsSettingsAndWarnings() {
    nexus.respond(GET, 200, LIMITED);
    Shell.Result result = shell.run("audit storage");
    assertThat(result.out()).contains("Size limit  1.0 MiB");
    assertThat(result.err()).contains("warning: too small");
  }

  @Test
  void keepingEveryRecordNeedsNoConfirmationBeforeCompactionIsOn() {
    nexus.respond(GET, 200, "{}").respond(SET + " {'sizeLimit':0,'archive':false}", 200, LIMITED);
    assertThat(shell.run("audit storage set --size-limit 0 --no-archive").exitCode()).isZero();
  }

  @Test
  void onlyLowerLimitNeedsConfirmation() {
    nexus.respond(GET, 200, LIMITED).respond(SET + " {'sizeLimit':2097152}", 200, LIMITED);
    assertThat(shell.run("audit storage set --size-limit 2MiB").exitCode()).isZero();
    assertThat(shell.run("audit storage set --size-limit 64KiB").err()).contains("permanently deleted",
        "nothing was changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"set", "show", "--archive", "set --size-limit 2", "set --size-limit big",
      "set --archive --no-archive"})
  void invalidArgumentsAreRejectedBeforeConnecting(String arguments) {
    assertThat(shell.run("audit storage " + arguments).exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(shell.connections).hasValue(0);
  }

  @Test
  void queryFollowsEmptyPageWithProgress() {
    AtomicInteger requests = new AtomicInteger();
    nexus.respond("/v1/audit/query", 200, "{'next':'a'}").onRequest(_ -> {
      if (requests.incrementAndGet() == 2)
        nexus.respond("/v1/audit/query", 200, "{'groups':[{'key':'" + AuditQuery.ALL + "','count':7}]}");
    });
    shell.terminal = true;
    Shell.Result result = shell.run("audit query --count");
    assertThat(result.out()).isEqualTo("7\n");
    assertThat(result.err()).contains("searching older records");
  }
}
