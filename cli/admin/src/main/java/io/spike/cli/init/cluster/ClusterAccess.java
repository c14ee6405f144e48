package io.spike.cli.init.cluster;

import io.spike.api.ClusterAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Port;
import io.spike.cli.init.spec.SpireEntries;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Parser;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Identity;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import io.spike.identity.WorkloadApi;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reaches a cluster in any role, with identities from its CA or from SPIRE. The user's context and addresses play no part. */
public record ClusterAccess(SetupDirectory setup, ClusterSpec spec, Console console, Waiter waiter) {

  private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(20);

  Roles roles() {
    return Roles.from(Map.of(Roles.TRUST_DOMAIN, spec.trustDomain()));
  }

  Identity identity(Role role) throws CommandException {
    SpiffeId id = spec.id(role == Role.BOOTSTRAP ? role.path() : role.path() + "/" + spec.admin());
    try {
      if (!spec.usesSpire())
        return setup.caKeys().issueInMemory(spec.signer(), id, spec.bundle());
      String socket = console.variable(WorkloadApi.ENDPOINT_VARIABLE);
      // Unlike a single fetch, a source waits for a new entry to reach the agent.
      try (SvidSource source = SvidConfig.workloadApi(socket.isEmpty() ? SpireEntries.SOCKET : socket)
          .open(IDENTITY_TIMEOUT, id::equals)) {
        return source.current();
      }
    } catch (IdentityUnavailableException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "SPIRE did not issue " + id + ": " + e.getMessage() + ".",
          List.of("Run " + SpireEntries.FILE + " and " + SpireEntries.FINISH_FILE
              + " on the SPIRE server, and then this command as "
              + spec.admin() + " on " + spec.hosts().getFirst().name() + "."));
    } catch (IOException e) {
      throw PrivateFiles.toError(e);
    }
  }

  /** All hosts but those that have yet to join an existing cluster. */
  List<Host> members() throws CommandException {
    int members = setup.state().members();
    return spec.hosts().stream().filter(host -> members == 0 || host.number() <= members).toList();
  }

  SpikeClient open(Role role) throws CommandException {
    return open(role, members());
  }

  SpikeClient open(Role role, List<Host> hosts) throws CommandException {
    return SpikeClient.open(ClientSettings.of(hosts.stream().map(host -> URI.create(host.url(Port.API))).toList(),
        identity(role), roles()::isNexus));
  }

  /** Runs another command in a role, with the streams and variables of {@code base}. Returns its exit code. */
  int run(Role role, Verb verb, List<String> arguments, Console base) throws CommandException {
    return verb.run(Parser.parse(verb.command(), arguments.toArray(String[]::new)),
        new Console(base.in(), base.out(), base.err(), base.environment(), base.directory(), base.terminal(),
            (_, _) -> open(role)));
  }

  /** The status as the leader sees it, if there is one. */
  ClusterAnswer leaderStatus(SpikeClient admin) throws CommandException {
    ClusterAnswer status = admin.cluster();
    List<Host> leader = spec.hosts().stream().filter(host -> host.node().equals(status.leader())).toList();
    if (leader.isEmpty() || spec.hosts().size() == 1)
      return status;
    try (SpikeClient client = open(Role.SUPERUSER, leader)) {
      return client.cluster();
    }
  }
}
