package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCommandLineTest {

  @ParameterizedTest
  @ValueSource(strings = {"--rounds=0", "--secrets=0", "--warm-up=-1", "--concurrency=0", "--nodes=2",
      "--connecting=-1", "--against=/no/such/vault"})
  void vaultBenchmarkRejectsInvalidFlagsBeforeStarting(String argument) {
    StringWriter err = new StringWriter();
    assertThat(run(err, "vault", argument)).isEqualTo(1);
    assertThat(err.toString()).contains(argument.substring(0, argument.indexOf('='))).hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vault", "cli", "recovery"})
  void unwritableResultFileIsRejectedBeforeMeasuring(String command) {
    StringWriter err = new StringWriter();
    assertThat(run(err, command, "--json", "/no/such/results.json")).isEqualTo(1);
    assertThat(err.toString()).contains("--json /no/such/results.json cannot be written").hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void vaultBenchmarkRejectsBinaryOtherThanVaultOrOpenBao(String program) {
    StringWriter err = new StringWriter();
    assertThat(run(err, "vault", "--against", program)).isEqualTo(2);
    assertThat(err.toString()).contains("does not report Vault or OpenBao").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"vault --delay 2 --nodes 1, --delay", "vault --delay=-1, --delay",
      "release, --baseline", "release --baseline /no/such/spike, --baseline", "restore --increments 0, --increments",
      "agent --interval 0, --interval"})
  void comparisonsRejectInvalidFlagsBeforeStarting(String command, String offender) {
    StringWriter err = new StringWriter();
    assertThat(run(err, command.split(" "))).isEqualTo(1);
    assertThat(err.toString()).contains(offender).hasLineCount(1);
  }

  @Test
  void unreachableClusterGivesOneLineError() {
    StringWriter err = new StringWriter();
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    try (SvidSource identity = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/bench"))) {
      ClientSettings unreachable = ClientSettings.of(List.of("https://127.0.0.1:1"), identity, _ -> true)
          .withDeadline(Duration.ofMillis(100));
      BenchSubcommand command = new BenchSubcommand() {
        @Override
        public Command command() {
          return Command.named("probe", "", "");
        }

        @Override
        public void readFlags(ParsedArguments given) {}

        @Override
        public int call() throws Exception {
          try (SpikeClient client = SpikeClient.open(unreachable)) {
            return client.list().size();
          }
        }
      };
      assertThat(Bench.run(List.of(command), List.of("probe"), new PrintWriter(new StringWriter()),
          new PrintWriter(err, true))).isEqualTo(2);
    }
    assertThat(err.toString()).startsWith("Error: ").contains("127.0.0.1:1").hasLineCount(1);
  }

  @Test
  void helpListsFlags() {
    StringWriter out = new StringWriter();
    assertThat(Bench.run(Bench.allCommands(), List.of("vault", "--help"), new PrintWriter(out),
        new PrintWriter(new StringWriter()))).isZero();
    assertThat(out.toString()).contains("--concurrency",
        "--seconds", "--value-bytes", "--json");
  }

  private static int run(StringWriter err, String... arguments) {
    return Bench.run(Bench.allCommands(), List.of(arguments), new PrintWriter(new StringWriter()),
        new PrintWriter(err, true));
  }
}
