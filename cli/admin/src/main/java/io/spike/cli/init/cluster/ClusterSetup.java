package io.spike.cli.init.cluster;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterProblem;
import io.spike.api.ContinuousBackupStatus;
import io.spike.api.MemberDetails;
import io.spike.api.RootKeyStatus;
import io.spike.api.SealState;
import io.spike.api.cluster.ProblemCode;
import io.spike.cli.command.Verb;
import io.spike.cli.init.directory.RecoveryKit;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.Authority;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Port;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Takes a cluster from running servers to its description. Each step checks whether it is due, so a run can be repeated. */
public record ClusterSetup(ClusterAccess cluster, KitRestore restore) {

  /** The problems that a sound cluster has for a moment after a start, a new member or a new root key. */
  private static final Set<ProblemCode> TRANSIENT = Set.of(ProblemCode.STATUS_INCOMPLETE, ProblemCode.QUORUM_LOST,
      ProblemCode.NO_SERVING_NODE,
      ProblemCode.NODE_UNREACHABLE, ProblemCode.NODE_NOT_SERVING, ProblemCode.STORAGE_STALLED,
      ProblemCode.BACKUP_OVERDUE, ProblemCode.BACKUP_BEHIND,
      ProblemCode.BACKUP_FAILING, ProblemCode.TOO_FEW_KEEPERS, ProblemCode.KEEPER_WITHOUT_SHARD,
      ProblemCode.KEEPER_NOT_CHECKED,
      ProblemCode.SEALED_AFTER_RESTART, ProblemCode.ROOT_ROTATION_UNFINISHED, ProblemCode.CERTIFICATE_EXPIRING);
  private static final Set<ProblemCode> TRANSIENT_WITH_HOLDERS = Set.of(ProblemCode.HOLDER_ROTATION_PENDING,
      ProblemCode.HOLDERS_NOT_APPROVED, ProblemCode.TOO_FEW_HOLDERS);

  /** Unsealing and the export of new shards are urgent, so they come before the wait for all servers. */
  public void awaitServers() throws IOException, InterruptedException, CommandException {
    if (cluster.spec().hosts().size() > 1) {
      try (SpikeClient admin = cluster.open(Role.SUPERUSER)) {
        ClusterAnswer status = admin.cluster();
        if (status.initialized() && status.leader() != null) {
          var _ = awaitUnsealed(admin);
          new RootKeySetup(cluster, admin).saveShardsUnlessHeld();
        }
      } catch (SpikeException _) {
        // The next steps do the same, and report the cause for each server.
      }
    }
    new ServerProbe(cluster).awaitRunning();
  }

  /** Bootstraps or restores if that is due, and adds the nodes of new hosts. The other hosts need not have their new files yet. */
  public void formCluster() throws IOException, InterruptedException, CommandException {
    SetupDirectory setup = cluster.setup();
    ServerProbe probe = new ServerProbe(cluster);
    try (SpikeClient admin = cluster.open(Role.SUPERUSER)) {
      if (!hasData())
        initialize(admin, probe);
      String clusterId = awaitUnsealed(admin);
      List<Host> hosts = cluster.spec().hosts();
      for (MemberDetails member : admin.members().list()) {
        if (!member.state().equals(MemberDetails.ASKING)
            && hosts.stream().noneMatch(host -> host.node().equals(member.name())))
          throw new CommandException(ExitCode.CONFLICT, "the cluster has the node " + member.name() + " at "
              + member.raftAddress()
              + ", which this directory lacks; add its --host with 'spike init', or run 'spike operator members remove'.");
      }
      for (Host host : hosts) {
        cluster.waiter().require(host.name() + " has not joined the cluster; correct this, and run the command again:",
            () -> join(admin, host));
        if (!cluster.members().contains(host))
          cluster.console().out().println("Added " + host.name() + " as " + host.node() + ".");
      }
      if (setup.state().members() != hosts.size())
        PrivateFiles.write(keepersDue(), "");
      setup.save(new ClusterState(clusterId, hosts.size(), null));
    }
    probe.awaitRunning();
  }

  /** Gives new Keepers their shards, and saves what a restore needs. */
  public void secureKeys() throws IOException, InterruptedException, CommandException {
    ServerProbe probe = new ServerProbe(cluster);
    probe.requireCurrentFiles();
    try (SpikeClient admin = cluster.open(Role.SUPERUSER)) {
      new RootKeySetup(cluster, admin).run(Files.exists(keepersDue()));
      Files.deleteIfExists(keepersDue());
      if (RecoveryKit.save(cluster.setup(), cluster.spec(), admin.logKey()))
        cluster.console().out().println("Saved the recovery kit in " + cluster.setup().kit() + ".");
      checkRetiredCas(probe);
    }
  }

  private Path keepersDue() {
    return cluster.setup().root().resolve("keepers-due");
  }

  /** Asks each node, because an empty one knows nothing of those that it cannot reach. */
  private boolean hasData() throws IOException, InterruptedException, CommandException {
    Set<String> found = new HashSet<>();
    for (Host host : cluster.members()) {
      try (SpikeClient client = cluster.open(Role.SUPERUSER, List.of(host))) {
        cluster.waiter().require(host.name() + " reports no status:", () -> {
          found.add(client.cluster().clusterId());
          return List.of();
        });
      }
      if (found.stream().anyMatch(id -> !id.isEmpty()))
        return true;
    }
    return false;
  }

  private void initialize(SpikeClient admin, ServerProbe probe)
      throws IOException, InterruptedException, CommandException {
    ClusterState state = cluster.setup().state();
    BackupLocation source = state.restoreFrom();
    if (source == null && !state.clusterId().isEmpty())
      throw new CommandException(ExitCode.CONFLICT,
          "the cluster was not bootstrapped, because it had data before, and its nodes are empty now.",
          List.of("Bring their disks back, or restore the backups as " + cluster.setup().kit().resolve("README.txt")
              + " describes."));
    probe.requireCurrentFiles();
    if (source != null)
      restore.upload(source);
    else if (restore.hasShards())
      throw CommandException.usage(
          "this directory is for a new cluster, which takes no --shard; start a restore with 'spike init --restore'.");
    else
      new FirstBootstrap(cluster).run(admin);
  }

  private String awaitUnsealed(SpikeClient admin) throws IOException, InterruptedException, CommandException {
    SetupDirectory setup = cluster.setup();
    cluster.waiter().require("the cluster is not serving; 'spike status' shows more:", () -> {
      ClusterAnswer status = admin.cluster();
      if (!status.initialized() || status.leader() == null)
        return List.of("the nodes that have data have no leader");
      if (setup.state().clusterId().isEmpty())
        setup.save(new ClusterState(status.clusterId(), status.nodes().size(), null));
      if (!setup.state().clusterId().equals(status.clusterId()))
        throw new CommandException(ExitCode.CONFLICT,
            "these hosts run the cluster " + status.clusterId() + ", but '" + setup.root()
                + "' is for " + setup.state().clusterId() + "; use that cluster's directory.");
      if (status.nodes().stream().anyMatch(node -> node.seal() == SealState.UNSEALED))
        return List.of();
      if (!restore.hasShards() && status.nodes().stream().anyMatch(node -> node.seal() == SealState.SEALED_BY_OPERATOR))
        throw new CommandException(ExitCode.NOT_READY,
            "an operator has sealed the cluster; run 'spike operator unseal' first.");
      if (restore.hasShards())
        restore.unseal();
      return List.of("the cluster is sealed; if its Keepers have no shards, pass the recovery shards with --shard");
    });
    return setup.state().clusterId();
  }

  private static List<String> join(SpikeClient admin, Host host) {
    String state = admin.members().list().stream().filter(member -> member.name().equals(host.node()))
        .map(MemberDetails::state).findFirst().orElse("");
    if (state.equals(MemberDetails.VOTER))
      return List.of();
    if (state.isEmpty())
      return List.of(host.node() + " has not requested to join; check that port " + host.port(Port.RAFT)
          + " is open between the hosts");
    if (state.equals(MemberDetails.ASKING))
      admin.members().add(host.node());
    return List.of(host.node() + " is copying the data");
  }

  private void checkRetiredCas(ServerProbe probe) throws IOException, InterruptedException, CommandException {
    for (Authority authority : cluster.setup().caKeys().all()) {
      if (!cluster.spec().authorities().contains(authority)
          && authority.certificate().getNotAfter().toInstant().isAfter(Instant.now())) {
        probe.awaitTrust(authority, /* isExpected= */ false);
        cluster.console().out().println("All servers refuse certificates of CA " + authority.number() + ".");
      }
    }
  }

  /** Waits for the first backup and for transient problems to pass, then prints the status. Returns its exit code. */
  public int printVerdict(Verb status) throws IOException, InterruptedException, CommandException {
    List<String> missing;
    try (SpikeClient admin = cluster.open(Role.SUPERUSER)) {
      missing = cluster.waiter().await(() -> findUnsettled(admin.cluster()));
    }
    cluster.console().out().println();
    int exitCode = cluster.run(Role.SUPERUSER, status, List.of("--check"), cluster.console());
    if (exitCode != ExitCode.OK || missing.isEmpty())
      return exitCode;
    cluster.console().notice(missing.getFirst() + "; run this command again");
    return ExitCode.CHANGES;
  }

  private static List<String> findUnsettled(ClusterAnswer status) {
    ContinuousBackupStatus backup = status.continuousBackup();
    if (backup != null && backup.safePosition() == null && !status.rehearsal())
      return List.of("no backup has been verified yet");
    RootKeyStatus key = status.rootKey();
    boolean hasReadyHolders = key != null && key.hasReadyHolders();
    return Objects.requireNonNullElse(status.problems(), List.<ClusterProblem>of()).stream()
        .filter(problem -> !problem.accepted() && ProblemCode.fromWire(problem.code())
            .filter(code -> TRANSIENT.contains(code) || (hasReadyHolders && TRANSIENT_WITH_HOLDERS.contains(code)))
            .isPresent())
        .map(problem -> problem.code() + ": " + String.join("; ", problem.details())).toList();
  }
}
