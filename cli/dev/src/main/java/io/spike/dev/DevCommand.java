package io.spike.dev;

import io.spike.api.config.ConfigException;
import io.spike.api.config.ForeignAgents;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.TrustRoot;
import io.spike.identity.dev.DevAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/** {@code spike dev}: runs a local cluster in the foreground. */
record DevCommand(String name) implements DevSubcommand {

  private static final int MAX_NODES = 9;
  private static final int LOWEST_PORT = 1024;
  /** In MiB; a node barely starts with less. */
  private static final int MIN_HEAP_MEGABYTES = 64;
  /** Nine nodes fit above it. */
  private static final int HIGHEST_PORT = 64_000;

  @Override
  public Command command() {
    return Command.named(name, "", "Run a local development cluster: Workload API, Keepers and Nexus nodes.",
        "Prints 'ready' once every node is serving. Ctrl-C stops the cluster; data is kept across restarts.",
        "For development only: every process you run is a superuser, and the shards that unseal the cluster",
        "are stored in the data directory (dev-recovery).",
        "\nExamples:" + "\n  spike dev" + "\n  spike dev --nodes 1 --data-dir /tmp/spike --fresh")
        .with(DATA)
        .with(Flag.value("N", "number of Nexus nodes, 1 to 9 (default: 3, or that of the existing cluster)", "--nodes"))
        .with(Flag.value("K", "number of Keepers, 1 to 9 (default: 3, or that of the existing cluster)", "--keepers"))
        .with(
            Flag.value("Z", "number of zones (zone-1, zone-2, ...) to spread nodes and Keepers across", "--zones")
                .withDefault(0))
        .with(Flag.value("PORT", "lowest port to use; fixed after the first start", "--port")
            .withDefault(ClusterLayout.FIRST_PORT))
        .with(Flag.toggle("delete the existing cluster in the data directory first", "--fresh"))
        .with(Flag.toggle("skip bootstrap, so that a backup can be restored into the cluster", "--empty"))
        .with(Flag.value("ROOT",
            "trust domain with an optional path, such as example.org/tenant/acme; use the same at every start",
            "--trust-root").withDefault(DevAuthority.DEFAULT_TRUST_DOMAIN))
        .with(Flag.value("SECONDS", "lifetime of SVIDs, which rotate at half of it", "--svid-ttl")
            .withDefault(3600))
        .with(Flag.value("MIB",
            "maximum Java heap of each Nexus node; the default fits two million secrets", "--heap")
            .withDefault(512))
        .with(Flag.value("[NODE:]NAME=VALUE",
            "environment variable for one Nexus node or all, such as SPIKE_SYSTEM_LOG_LEVEL=DEBUG; repeatable", "--set")
            .repeatable());
  }

  /** Runs until stopped. */
  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err)
      throws CommandException, DevException, IOException {
    int nodes = processCount(parsed, "--nodes");
    int keepers = processCount(parsed, "--keepers");
    int zones = parsed.number("--zones");
    if (zones < 0 || zones > MAX_NODES)
      throw CommandException.usage("--zones must be between 0 and " + MAX_NODES + ", not " + zones + ".");
    int port = parsed.number("--port");
    if (port < LOWEST_PORT || port > HIGHEST_PORT)
      throw CommandException
          .usage("--port must be between " + LOWEST_PORT + " and " + HIGHEST_PORT + ", not " + port + ".");
    int svidTtl = parsed.number("--svid-ttl");
    if (svidTtl < 2)
      throw CommandException.usage("--svid-ttl must be at least 2 seconds, not " + svidTtl + ".");
    int heap = parsed.number("--heap");
    if (heap < MIN_HEAP_MEGABYTES)
      throw CommandException.usage("--heap must be at least " + MIN_HEAP_MEGABYTES + " MiB, not " + heap + ".");
    NodeVariables variables = new NodeVariables(parsed.pairs("--set"));
    rejectJavaAgents();
    DevCluster
        .run(new DevCluster.Settings(DevSubcommand.dataDirectory(parsed), port, nodes, keepers, zones,
            parsed.has("--fresh"),
            parsed.has("--empty"),
            trustRoot(parsed),
            Duration.ofSeconds(svidTtl), heap, variables), out, err);
    return ExitCode.OK;
  }

  /** The child processes would reject them too. */
  private static void rejectJavaAgents() throws DevException {
    try {
      ForeignAgents.refuse(System.getenv());
    } catch (ConfigException e) {
      throw new DevException(String.valueOf(e.getMessage()), e);
    }
  }

  /** 0 when it was not given. */
  private static int processCount(ParsedArguments parsed, String flag) throws CommandException {
    if (!parsed.has(flag))
      return 0;
    int count = parsed.number(flag);
    if (count < 1 || count > MAX_NODES)
      throw CommandException.usage(flag + " must be between 1 and " + MAX_NODES + ", not " + count + ".");
    return count;
  }

  private static TrustRoot trustRoot(ParsedArguments parsed) throws CommandException {
    try {
      List<TrustRoot> roots = TrustRoot.parseList("--trust-root",
          parsed.value("--trust-root", DevAuthority.DEFAULT_TRUST_DOMAIN),
          DevAuthority.DEFAULT_TRUST_DOMAIN);
      if (roots.size() == 1)
        return roots.getFirst();
      throw CommandException.usage("--trust-root takes exactly one trust root.");
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }
}
