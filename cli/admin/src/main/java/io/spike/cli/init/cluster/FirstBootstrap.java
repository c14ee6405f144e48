package io.spike.cli.init.cluster;

import io.spike.api.BackupTargetState;
import io.spike.api.BackupTargetStatus;
import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterNode;
import io.spike.api.NodeRole;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Port;
import io.spike.cli.init.spec.Server;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Role;
import io.spike.keeper.Bootstrap;
import io.spike.keeper.BootstrapException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Bootstraps a cluster, but only if nothing suggests that it once had data. */
record FirstBootstrap(ClusterAccess cluster) {

  void run(SpikeClient admin) throws IOException, InterruptedException, CommandException {
    cluster.waiter().require("the cluster was not bootstrapped, because its nodes are not ready:",
        () -> findObstacles(admin.cluster()));
    // The shards of an interrupted run may be replaced. Keepers never give up those that a cluster has sent them.
    Path started = cluster.setup().root().resolve("bootstrap-started");
    boolean isRepeated = !PrivateFiles.write(started, "");
    ClusterSpec spec = cluster.spec();
    Bootstrap.Settings settings = new Bootstrap.Settings(ClientSettings.parse(spec.urls(Port.KEEPER)),
        ClientSettings.parse(spec.urls(Port.API)), spec.hosts().size(), spec.threshold(), isRepeated,
        cluster.waiter().timeout());
    try {
      new Bootstrap(new FixedSource(cluster.identity(Role.BOOTSTRAP)), cluster.roles(), settings, _ -> {}).run();
    } catch (BootstrapException e) {
      if (e.kind() != BootstrapException.Kind.CONFLICT)
        throw new CommandException(ExitCode.UNAVAILABLE, e.getMessage() + ".",
            List.of("Run this command again; it needs no --force."));
      Files.delete(started);
      throw new CommandException(ExitCode.CONFLICT,
          "the cluster was not bootstrapped, because a Keeper already has a shard; "
              + "if the nodes have lost their disks, use 'spike init --restore'.");
    }
    Files.delete(started);
    cluster.console().out().println("Bootstrapped the cluster.");
  }

  private List<String> findObstacles(ClusterAnswer status) throws CommandException {
    List<String> obstacles = new ArrayList<>();
    if (status.initialized())
      return obstacles;
    String target = cluster.spec().backup().target();
    for (ClusterNode node : status.nodes()) {
      BackupTargetStatus found = node.backupTarget();
      if (found == null || found.state() == BackupTargetState.UNKNOWN)
        obstacles.add(node.role() == NodeRole.UNREACHABLE
            ? node.name() + " cannot be reached by the other nodes; open port "
                + cluster.spec().hosts().getFirst().port(Port.RAFT)
            : node.name() + " has not checked the backup target yet");
      else if (found.state() == BackupTargetState.HAS_BACKUPS)
        throw new CommandException(ExitCode.CONFLICT, "the cluster was not bootstrapped, because " + target
            + " has backups of an earlier cluster; restore it with 'spike init --restore', or choose another --backup.");
      else if (found.state() != BackupTargetState.EMPTY)
        obstacles.add(node.name() + " cannot use the backup target: "
            + Objects.requireNonNullElse(found.detail(), "it has none")
            + "; correct the target, or the --backup flags of 'spike init'");
    }
    if (status.nodes().size() != cluster.spec().hosts().size())
      obstacles.addFirst("the nodes are empty, but were first started with another number of hosts; stop them, delete "
          + Server.NEXUS.dataDirectory() + ", and install their files again");
    if (status.leader() == null)
      obstacles.add("the nodes have not formed a cluster yet");
    return obstacles;
  }
}
