package io.spike.cli.command;

import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;

/** Opens the client with which a command calls the cluster. Tests supply one that needs no SPIFFE Workload API. */
public interface Connector {

  /** Opens a client, which the caller closes. */
  SpikeClient connect(Console console, GlobalOptions options) throws CommandException;

  /** Opens a client that follows SVID rotation, for a command that may outlive its SVID. */
  default SpikeClient connectLongRunning(Console console, GlobalOptions options) throws CommandException {
    return connect(console, options);
  }
}
