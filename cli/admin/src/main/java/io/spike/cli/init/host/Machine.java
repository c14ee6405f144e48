package io.spike.cli.init.host;

import io.spike.cli.init.spec.Server;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Path;

/** What runs a host's servers: systemd or Docker Compose. */
public interface Machine {

  /** The name or number of the server's user and group. */
  String user(Server server);

  /** Throws if the servers could not run here. Changes nothing. */
  void check(HostFiles files) throws IOException, InterruptedException, CommandException;

  /** Whether the server itself may be using its ports. */
  boolean mayBeRunning(Server server) throws IOException, InterruptedException, CommandException;

  boolean canWrite(Server server, Path directory) throws IOException, InterruptedException;

  /** Whether a Keeper can be given a key that a TPM has encrypted. */
  boolean supportsTpm();

  /** How to stop the servers and delete their data. */
  String eraseCommand();

  /**
   * Makes the server run with its installed files, now and after a reboot.
   *
   * @param staysConnected whether it can reach hosts that have not got their new files, and so become ready again
   */
  void start(Server server, HostFiles files, boolean hasNewSettings, boolean staysConnected)
      throws IOException, InterruptedException, CommandException;

  /** Installs the files of the rotation controller and the regular check, if they can run here. Returns whether any changed. */
  boolean installCompanions(HostFiles files) throws IOException, InterruptedException, CommandException;

  /** Whether a server is known to serve with the files that it has now. */
  boolean isReady(Server server) throws CommandException;
}
