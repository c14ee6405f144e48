package io.spike.cli.init.host;

import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Port;
import io.spike.cli.init.spec.Server;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the mistakes that would keep a host's servers from working, or damage another installation. Changes nothing. */
record HostChecks(HostFiles files, Machine machine) {

  void requireOwnName() throws IOException, CommandException {
    String name = files.host().name();
    List<InetAddress> addresses = resolve(files.host());
    for (InetAddress address : addresses) {
      if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null)
        return;
    }
    throw CommandException.usage("these files are for the host " + name + ", but its address "
        + addresses.getFirst().getHostAddress()
        + " does not belong to this machine; install this machine's own directory. "
        + "If the address is forwarded to this machine, add --behind-nat.");
  }

  void requireKnownNames() throws CommandException {
    for (Host host : files.spec().hosts()) {
      var _ = resolve(host);
    }
  }

  private static List<InetAddress> resolve(Host host) throws CommandException {
    try {
      return List.of(InetAddress.getAllByName(host.name()));
    } catch (UnknownHostException _) {
      throw CommandException.usage("the host name " + host.name()
          + " does not resolve on this machine; add it to DNS or /etc/hosts, or run 'spike init' again with the correct --host.");
    }
  }

  /** Returns whether this host's files were installed before. */
  boolean requireNoOtherInstallation(boolean allowOutdated) throws IOException, CommandException {
    Path root = Path.of(Server.CONFIG_ROOT);
    String other = "the data of a cluster that 'spike init' did not set up";
    List<String> steps = new ArrayList<>();
    if (HostFiles.exists(root)) {
      ClusterSpec installed = ClusterSpec.read(root);
      Host host = HostFiles.findHost(root, installed).orElse(files.host());
      boolean isSameCluster = installed.group().equals(files.spec().group());
      if (isSameCluster && host.number() == files.host().number()) {
        requireSuccessorOf(installed, allowOutdated);
        return true;
      }
      other = isSameCluster
          ? "the data of the host " + host.name() + ", not of " + files.host().name()
          : "the data of another cluster";
      if (!isSameCluster)
        steps.add(
            "If your cluster was restored here, these files are from before; use the directory that 'spike init --restore' wrote.");
    }
    steps.add("If you no longer need that data, delete it with: " + machine.eraseCommand());
    for (Server server : Server.values()) {
      if (!PrivateFiles.list(Path.of(server.dataDirectory())).isEmpty())
        throw new CommandException(ExitCode.CONFLICT, "this machine has " + other + "; nothing was changed.", steps);
    }
    return false;
  }

  /** An outdated copy could bring back a retired CA or an old backup target, or list too few Keepers to unseal. */
  private void requireSuccessorOf(ClusterSpec installed, boolean allowOutdated) throws CommandException {
    boolean hasAllHosts = files.spec().hosts().size() >= installed.hosts().size();
    if (!files.spec().revisions().containsAll(installed.revisions()) && !(allowOutdated && hasAllHosts))
      throw new CommandException(ExitCode.CONFLICT,
          "these files lack a change that is already installed; use the newest copy of the administrator's directory.",
          List.of("If that is lost, make yours match " + Server.CONFIG_ROOT + "/" + ClusterSpec.FILE
              + " with 'spike init', and add --allow-outdated."));
  }

  void requireFreePorts() throws IOException, InterruptedException, CommandException {
    for (Server server : Server.values()) {
      for (Port port : machine.mayBeRunning(server) ? List.<Port>of() : server.ports()) {
        int number = files.host().port(port);
        try (ServerSocket socket = new ServerSocket()) {
          socket.bind(new InetSocketAddress(files.host().listenAddress(port), number));
        } catch (BindException _) {
          throw new CommandException(ExitCode.CONFLICT,
              "port " + number + ", which " + server.service() + " needs, is in use; stop "
                  + "the program that 'ss -ltnp sport = " + number
                  + "' shows, or run 'spike init' again with a --port-offset.");
        }
      }
    }
  }
}
