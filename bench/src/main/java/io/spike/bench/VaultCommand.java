package io.spike.bench;

import io.spike.bench.command.BenchVerb;
import io.spike.cli.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code spike bench vault}: reads and writes through the Vault API, alternately on SPIKE and on OpenBao or Vault. */
final class VaultCommand extends BenchVerb {

  private static final Duration WARM_UP = Duration.ofSeconds(5);
  private static final Pattern EXPORT = Pattern.compile("export (VAULT_\\w+)='(.*)'");

  private int concurrency;
  private int seconds;
  private int rounds;
  private int valueBytes;
  private @Nullable Path program;

  @Override
  public Command command() {
    return Command.named("vault", "",
        "Measure Vault API throughput on a temporary cluster, optionally against OpenBao or Vault.")
        .with(Flag.value("N", "number of operations in flight", "--concurrency").withDefault(32))
        .with(Flag.value("N", "duration of a round in seconds", "--seconds").withDefault(10))
        .with(Flag.value("N", "number of rounds; the median is reported", "--rounds").withDefault(3))
        .with(Flag.value("N", "size of a value in bytes", "--value-bytes").withDefault(256))
        .with(Flag.value("FILE", "path of a 'bao' or 'vault' binary to compare with (default: measure only SPIKE)",
            "--against"));
  }

  @Override
  public void read(Parsed given) throws CommandException {
    concurrency = given.number("--concurrency");
    seconds = given.number("--seconds");
    rounds = given.number("--rounds");
    valueBytes = given.number("--value-bytes");
    program = given.file("--against");
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    say("starting a cluster");
    try (Cluster cluster = OwnCluster.start(Bench.launcher(), Bench.workDirectory())) {
      KvServer ours = ours(cluster);
      Path directory = Files.createTempDirectory(cluster.directory(), "vault-");
      try (ForeignVault other = program == null ? null : ForeignVault.start(program, directory, valueBytes)) {
        List<Series> series = new ArrayList<>(measured(cluster, ours, other, "write"));
        ours.settle();
        if (other != null)
          other.server().settle();
        series.addAll(measured(cluster, ours, other, "read"));
        Report report = new Report("Vault's KV version 2", cluster.description(), valueBytes, 0, List.of(), series);
        out().print(report.table());
        out().flush();
        return report.errors().isEmpty() ? Bench.OK : Bench.FAILED;
      }
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e.getMessage(), e);
    }
  }

  private List<Series> measured(Cluster cluster, KvServer ours, @Nullable ForeignVault other, String what)
      throws BenchException, InterruptedException {
    List<Subject> subjects = new ArrayList<>(List.of(new Subject("spike-" + what, what + "s, SPIKE, three nodes, TLS",
        operation(ours, what), cluster::processes, cluster.directory())));
    if (other != null) {
      subjects.add(new Subject("other-" + what,
          what + "s, " + Objects.requireNonNull(program).getFileName() + ", one node, no TLS",
          operation(other.server(), what), () -> Stream.of(other.process().toHandle()), cluster.directory()));
    }
    for (Subject subject : subjects) {
      WarmUp.run(subject, concurrency, WARM_UP, WarmUp.MAX, this::say);
    }
    return Turns.run(subjects, concurrency, Duration.ofSeconds(1), Duration.ofSeconds(seconds), rounds, 0, this::say);
  }

  private static Load.Operation operation(KvServer server, String what) {
    return what.equals("write") ? server::write : server::read;
  }

  private KvServer ours(Cluster cluster) throws BenchException, IOException {
    Path data = cluster.dev().orElseThrow(() -> new BenchException("this benchmark requires a development cluster"))
        .bundle()
        .resolveSibling("");
    Process env = new ProcessBuilder(Bench.launcher().toString(), "dev", "env", "--data", data.toString()).start();
    Map<String, String> variables = new HashMap<>();
    try (InputStream in = env.getInputStream()) {
      new String(in.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8).lines().map(EXPORT::matcher)
          .filter(Matcher::matches).forEach(line -> variables.put(line.group(1), line.group(2)));
    }
    String address = variables.get("VAULT_ADDR");
    String token = variables.get("VAULT_TOKEN");
    if (address == null || token == null)
      throw new BenchException("'spike dev env' did not print VAULT_ADDR and VAULT_TOKEN");
    return new KvServer(trusting(Path.of(variables.getOrDefault("VAULT_CACERT", ""))), URI.create(address), token,
        valueBytes);
  }

  private static HttpClient trusting(Path authority) throws IOException {
    return HttpClient.newBuilder().sslContext(ExternalTls.context(authority, null, Map.of())).build();
  }
}
