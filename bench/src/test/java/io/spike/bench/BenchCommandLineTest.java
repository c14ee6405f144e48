package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.ClientSettings;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCommandLineTest {

  @ParameterizedTest
  @CsvSource({"--seconds=0, --seconds", "'--concurrency=8,0', --concurrency", "--value-bytes=-1, --value-bytes",
      "--rounds=0, --rounds", "--rate=-1, --rate",
      "--warm-up=-1, --warm-up", "--secrets=0, --secrets", "--policies=-1, --policies", "--policies=3, --policies",
      "--to=nobody, --to", "--also=nobody, --also", "--bogus, --bogus", "--seconds=x, --seconds"})
  void invalidFlagExitsWithUsageError(String argument, String offender) {
    StringWriter err = new StringWriter();
    assertThat(run(err, "write", argument)).isEqualTo(1);
    assertThat(err.toString()).contains(offender).hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--rounds=0", "--secrets=0", "--warm-up=-1", "--concurrency=0", "--nodes=2",
      "--connecting=-1", "--against=/no/such/vault",
      "--plot=/no/such/plot.svg", "--plot=."})
  void vaultBenchmarkRejectsInvalidFlagsBeforeStarting(String argument) {
    StringWriter err = new StringWriter();
    assertThat(run(err, "vault", argument)).isEqualTo(1);
    assertThat(err.toString()).contains(argument.substring(0, argument.indexOf('='))).hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vault", "write", "noisy", "all", "micro"})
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
  @ValueSource(strings = {"list --our-client", "cipher --our-client", "connect --our-client",
      "read --our-client --bare"})
  void clientSelectionFlagIsRejectedByBenchmarksThatLackIt(String command) {
    StringWriter err = new StringWriter();
    assertThat(run(err, command.split(" "))).isEqualTo(1);
    assertThat(err.toString()).contains("--our-client ").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"vault --delay 2 --nodes 1, --delay", "vault --delay 2 --etcd, --delay", "vault --delay=-1, --delay",
      "release, --baseline", "release --baseline /no/such/spike, --baseline", "restore --increments 0, --increments"})
  void comparisonsRejectInvalidFlagsBeforeStarting(String command, String offender) {
    StringWriter err = new StringWriter();
    assertThat(run(err, command.split(" "))).isEqualTo(1);
    assertThat(err.toString()).contains(offender).hasLineCount(1);
  }

  @Test
  void unknownMicrobenchmarkIsUsageError() {
    StringWriter err = new StringWriter();
    assertThat(run(err, "micro", "Nonesuch")).isEqualTo(1);
    assertThat(err.toString()).isEqualTo("Error: no benchmark name matches 'Nonesuch'.\n");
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
          return NodeClients.nodeAddresses(unreachable, Target.LEADER).size();
        }
      };
      assertThat(Bench.run(List.of(command), List.of("probe"), new PrintWriter(new StringWriter()),
          new PrintWriter(err, true))).isEqualTo(2);
    }
    assertThat(err.toString()).startsWith("Error: ").contains("127.0.0.1:1").hasLineCount(1);
  }

  @Test
  void unknownStepIsRejected() {
    StringWriter err = new StringWriter();
    assertThat(run(err, "all", "--json", "nowhere", "--only", "write,wirte")).isEqualTo(1);
    assertThat(err.toString()).contains("--only wirte").hasLineCount(1);
    assertThat(Path.of("nowhere")).doesNotExist();
  }

  @Test
  void fullRunContinuesAfterBenchmarkFails(@TempDir Path directory) throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Path json = directory.resolve("run.json");
    // The launcher property is not set, so no cluster starts.
    assertThat(
        Bench.run(Bench.allCommands(), List.of("all", "--json", json.toString(), "--only", "rest,cold-start,transfer"),
            new PrintWriter(out), new PrintWriter(err, true)))
        .isEqualTo(2);
    assertThat(err.toString()).contains("spike.launcher");
    assertThat(out.toString()).containsSubsequence("step 1 of 3", "step 2 of 3", "step 3 of 3", "finished after");
    assertThat(Files.readString(json)).contains("\"measured\":[]", "\"goals\":[]");
  }

  @Test
  void helpListsFlags() {
    StringWriter out = new StringWriter();
    assertThat(Bench.run(Bench.allCommands(), List.of("write", "--help"), new PrintWriter(out),
        new PrintWriter(new StringWriter()))).isZero();
    assertThat(out.toString()).contains("--concurrency",
        "--seconds", "--value-bytes", "--addr", "--own", "--running", "--json",
        "--at-least");
  }

  @ParameterizedTest
  @CsvSource({"500, 2.0, true", "500, 2.1, false", "0, 1, false"})
  void minimumBaselineRatioIsCheckedAtSameConcurrency(int baseline, double minRatio, boolean reached) {
    BaselineOptions options = new BaselineOptions(true, minRatio);
    List<Series> references = baseline == 0
        ? List.of()
        : List.of(Series.of(RatisBaselineMode.UNBATCHED.key(), "bare", round(64, baseline)));
    Report report = new Report("write", "here", 256, 0,
        List.of(Series.of("write", "ours", round(8, 1)), Series.of("write", "ours", round(64, 1000))), references);
    assertThat(options.isMinRatioReached(report)).isEqualTo(reached);
  }

  private static int run(StringWriter err, String... arguments) {
    return Bench.run(Bench.allCommands(), List.of(arguments), new PrintWriter(new StringWriter()),
        new PrintWriter(err, true));
  }

  private static Round round(int inFlight, int completed) {
    Histogram latencies = new Histogram(5);
    latencies.recordValueWithCount(2_000_000, completed);
    return new Round(inFlight, Duration.ofSeconds(1), latencies, Map.of());
  }
}
