package io.spike.cli;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterKeeper;
import io.spike.api.ClusterNode;
import io.spike.api.ContinuousBackupStatus;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.RootKeyStatus;
import io.spike.api.ShardStorage;
import io.spike.api.UpgradeStatus;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike status} command: shows the cluster's problems, nodes, leader, seal state and Keepers (the servers that hold
 * the root key's shards).
 */
final class Status extends ClusterVerb {

  private static final String CHECK = "--check";
  private static final String REQUIRE_SAVED = "--require-saved-shards";

  Status() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command
        .named("status", "", "Show the cluster's problems, nodes, leader, seal state and Keepers.",
            "Exits with 6 if the cluster serves no reads, and with 2 if no node responds." + "\n\nExamples:"
                + "\n  spike status --check" + "\n  spike status -f json")
        .with(Flag.toggle(
            "print only the problems, and exit with 10 for any that the nodes' SPIKE_ACCEPTED_PROBLEMS does not list",
            CHECK))
        .with(Flag.toggle("exit with 10 unless every Keeper has saved its shard with a sealer", REQUIRE_SAVED)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    Format format = Format.of(parsed);
    return client -> {
      ClusterAnswer cluster = client.cluster();
      StatusProblems problems = StatusProblems.of(cluster, client.credentials(), Instant.now()).withPolicyNames(client);
      new Renderer(console.out(), format)
          .print(RawJson.of(Codecs.of(ClusterAnswer.class).encode(cluster.withProblems(problems.all()))), () -> {
            problems.print(console.out());
            if (!parsed.has(CHECK))
              printTable(console.out(), cluster);
          });
      if (problems.hasOutage())
        return ExitCode.NOT_READY;
      int exitCode = parsed.has(REQUIRE_SAVED) ? checkSavedShards(cluster, console.err()) : ExitCode.OK;
      return parsed.has(CHECK) && !problems.unaccepted().isEmpty() ? ExitCode.CHANGES : exitCode;
    };
  }

  private static int checkSavedShards(ClusterAnswer cluster, PrintStream err) {
    int exitCode = ExitCode.OK;
    for (ClusterKeeper keeper : cluster.keepers()) {
      if (keeper.state() != KeeperState.HOLDS_SHARD || keeper.storage() != ShardStorage.SAVED) {
        err.println(keeper.name() + " has not confirmed that its shard is saved");
        exitCode = ExitCode.CHANGES;
      }
    }
    return exitCode;
  }

  private static void printTable(PrintStream out, ClusterAnswer cluster) {
    out.print("\nCluster   " + orDash(cluster.clusterId()) + initializationSuffix(cluster) + "\n");
    if (cluster.history() != null)
      out.println("History   " + cluster.history() + (cluster.rehearsal()
          ? " (REHEARSAL: changes no rotation target, backup target, audit archive or Kubernetes Secret)"
          : ""));
    out.print("Leader    " + orDash(cluster.leader()) + "\n");
    out.print("Term      " + cluster.term() + "\n");
    out.print("Position  " + orDash(Renderer.text(cluster.position())) + "\n");
    if (cluster.frozenAt() != null)
      out.println("Move      FROZEN at " + cluster.frozenAt()
          + ": writes are refused; finish the move, or run 'spike operator move cancel'");
    UpgradeStatus upgrade = cluster.upgrade();
    if (upgrade != null)
      out.println("Features  level " + upgrade.featureLevel()
          + (upgrade.state().equals(UpgradeStatus.FINALIZED) ? "" : "; " + upgrade.summary()));
    RootKeyStatus rootKey = cluster.rootKey();
    if (rootKey != null)
      out.print("Root key  " + describe(rootKey) + "\n");
    if (rootKey != null && rootKey.holders() != null)
      HolderTable.printStatus(rootKey.holders(), out);
    if (cluster.backup() != null)
      out.println("Backup    " + cluster.backup());
    ContinuousBackupStatus continuous = cluster.continuousBackup();
    if (continuous != null)
      out.println("Safe      " + describeSafety(continuous));
    if (cluster.store() != null)
      out.print("Store     " + cluster.store() + "\n");
    out.print("\n");
    Table nodes = new Table("NODE", "ROLE", "TERM", "APPLIED", "LAG", "SEAL", "CLOCK", "VERSION", "ADDRESS", "");
    for (ClusterNode node : cluster.nodes()) {
      nodes.row(node.name(), node.role().wire(), Long.toString(node.term()), Long.toString(node.appliedIndex()),
          node.lag() < 0 ? "-" : Long.toString(node.lag()), node.seal().wire(), formatClockOffset(node.clockOffset()),
          orDash(node.version()), node.address(),
          node.reason() == null ? "" : node.reason());
    }
    nodes.print(out);
    if (cluster.keepers().isEmpty())
      return;
    out.print("\n");
    printKeepers(out, cluster);
  }

  private static void printKeepers(PrintStream out, ClusterAnswer cluster) {
    boolean anySealer = false;
    for (ClusterKeeper keeper : cluster.keepers())
      anySealer |= keeper.storage() != null && keeper.storage() != ShardStorage.MEMORY_ONLY;
    Table keepers = anySealer
        ? new Table("KEEPER", "STATE", "STORAGE", "ADDRESS", "")
        : new Table("KEEPER", "STATE", "ADDRESS");
    for (ClusterKeeper keeper : cluster.keepers()) {
      ShardStorage storage = keeper.storage();
      if (anySealer)
        keepers.row(keeper.name(), keeper.state().wire(), storage == null ? "-" : storage.wire(), keeper.address(),
            keeper.reason() == null ? "" : keeper.reason());
      else
        keepers.row(keeper.name(), keeper.state().wire(), keeper.address());
    }
    keepers.print(out);
  }

  private static String initializationSuffix(ClusterAnswer cluster) {
    if (cluster.initialized())
      return "";
    for (ClusterNode node : cluster.nodes()) {
      if (node.role() == NodeRole.UNREACHABLE)
        return " (the nodes that respond are not initialized)";
    }
    return " (not initialized)";
  }

  private static String describe(RootKeyStatus rootKey) {
    String epoch = "epoch " + rootKey.epoch();
    if (rootKey.rotation() != null)
      return epoch + "; " + rootKey.rotation();
    // An epoch is a version of the root key; recovery() is the one whose recovery shards were exported.
    if (rootKey.recovery() == rootKey.epoch() || rootKey.hasReadyHolders())
      return epoch;
    return epoch + "; its recovery shards have not been exported: run 'spike operator shards export'";
  }

  /** Whole milliseconds below a second. */
  private static String formatClockOffset(@Nullable Long offset) {
    if (offset == null)
      return "-";
    String sign = offset < 0 ? "-" : "+";
    long size = Math.abs(offset);
    return sign + (size < 1000 ? size + " ms" : size / 1000 + "." + size % 1000 / 100 + " s");
  }

  private static String orDash(@Nullable String text) {
    return text == null || text.isEmpty() ? "-" : text;
  }

  private static String describeSafety(ContinuousBackupStatus status) {
    String age = "the oldest change that is not yet safe is " + Math.ceilDiv(status.unsafeAgeMillis(), 1000) + " s old";
    return (status.safePosition() == null
        ? "nothing yet"
        : "up to " + status.safePosition() + "; " + (status.unsafeAgeMillis() == 0 ? "no later changes" : age))
        + (status.problem() == null ? "" : "; WARNING: " + status.problem())
        + (status.unsafeKeyInUse() ? "; WARNING: a key or password is in use that a restore would lose" : "");
  }
}
