package io.spike.dev;

import io.spike.api.config.ConfigException;
import io.spike.api.config.ForeignAgents;
import io.spike.cli.CommandException;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.identity.TrustRoot;
import io.spike.identity.dev.DevAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * {@code spike dev}: everything on one machine, in the foreground.
 *
 * @param name by which it is called
 */
record DevCommand(String name) implements DevVerb {

  private static final int MAX_NODES = 9;
  private static final int LOWEST_PORT = 1024;
  /** MiB; less and a node hardly starts. */
  private static final int MIN_HEAP = 64;
  /** Nine nodes fit above it. */
  private static final int HIGHEST_PORT = 64_000;

  @Override
  public Command command() {
    return Command.named(name, "", "Runs a whole cluster on this machine: Workload API, Keepers, Nexus nodes.",
        "Prints 'ready' once every node serves; Ctrl-C stops all; started again,",
        "the data is there. For development only: every process of yours is a",
        "superuser, and the shards that bring the cluster back after a stop lie in",
        "the data directory (dev-recovery).")
        .with(DATA)
        .with(Flag.value("N", "Nexus nodes, 1 to 9 (default: 3, or as at the first start)", "--nodes"))
        .with(Flag.value("K", "Keepers, 1 to 9 (default: 3, or as at the first start)", "--keepers"))
        .with(
            Flag.value("Z", "spread nodes and Keepers over as many zones, zone-1 and so on", "--zones").withDefault(0))
        .with(Flag.value("PORT", "lowest port, kept after the first start", "--port").withDefault(Layout.FIRST_PORT))
        .with(Flag.toggle("remove what an earlier cluster left in the data directory", "--fresh"))
        .with(Flag.toggle("no bootstrap: a cluster to restore a backup into", "--empty"))
        .with(Flag.value("ROOT",
            "trust domain of the identities, perhaps with a path, as example.org/tenant/acme; the same at each start",
            "--trust-root").withDefault(DevAuthority.DEFAULT_TRUST_DOMAIN))
        .with(Flag.value("SECONDS", "life of the identities, which rotate at half of it", "--svid-ttl")
            .withDefault(3600))
        .with(Flag.value("MIB",
            "most Java heap of each Nexus node; the default has room for two million secrets", "--heap")
            .withDefault(512))
        .with(Flag.value("NAME=VALUE",
            "a variable for every Nexus node, such as SPIKE_SYSTEM_LOG_LEVEL=DEBUG; may be repeated", "--set")
            .repeatable());
  }

  /** Runs until it is told to stop. */
  @Override
  public int run(Parsed given, PrintWriter out, PrintWriter err) throws CommandException, DevException, IOException {
    int nodes = count(given, "--nodes");
    int keepers = count(given, "--keepers");
    int zones = given.number("--zones");
    if (zones < 0 || zones > MAX_NODES)
      throw CommandException.usage("--zones " + zones + " is not from 0 to " + MAX_NODES + ".");
    int port = given.number("--port");
    if (port < LOWEST_PORT || port > HIGHEST_PORT)
      throw CommandException.usage("--port " + port + " is not from " + LOWEST_PORT + " to " + HIGHEST_PORT + ".");
    int svidTtl = given.number("--svid-ttl");
    if (svidTtl < 2)
      throw CommandException.usage("--svid-ttl " + svidTtl + " is less than 2 seconds.");
    int heap = given.number("--heap");
    if (heap < MIN_HEAP)
      throw CommandException.usage("--heap " + heap + " is less than " + MIN_HEAP + " MiB.");
    Map<String, String> variables = given.pairs("--set");
    refuseAgents();
    DevCluster
        .run(new DevCluster.Settings(DevVerb.data(given), port, nodes, keepers, zones, given.has("--fresh"),
            given.has("--empty"),
            trustRoot(given),
            Duration.ofSeconds(svidTtl), heap, variables), out, err);
    return ExitCode.OK;
  }

  /** The processes that would be started refuse them as well. */
  private static void refuseAgents() throws DevException {
    try {
      ForeignAgents.refuse(System.getenv());
    } catch (ConfigException e) {
      throw new DevException(String.valueOf(e.getMessage()), e);
    }
  }

  /** 0 when it was not given. */
  private static int count(Parsed given, String flag) throws CommandException {
    if (!given.has(flag))
      return 0;
    int count = given.number(flag);
    if (count < 1 || count > MAX_NODES)
      throw CommandException.usage(flag + " " + count + " is not from 1 to " + MAX_NODES + ".");
    return count;
  }

  private static TrustRoot trustRoot(Parsed given) throws CommandException {
    try {
      List<TrustRoot> roots = TrustRoot.parseList("--trust-root",
          given.value("--trust-root", DevAuthority.DEFAULT_TRUST_DOMAIN),
          DevAuthority.DEFAULT_TRUST_DOMAIN);
      if (roots.size() == 1)
        return roots.getFirst();
      throw CommandException.usage("--trust-root takes one trust root.");
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }
}
