package io.spike.cli.command;

import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;

/** Creates a command's client. Tests replace the Workload API implementation. */
public interface Connector {

  /** Opens a client, which the caller closes. */
  SpikeClient connect(Console console, GlobalOptions options) throws CommandException;

  /** Opens a client that follows SVID rotation, for a command that may outlive its SVID. */
  default SpikeClient connectLongRunning(Console console, GlobalOptions options) throws CommandException {
    return connect(console, options);
  }
}
