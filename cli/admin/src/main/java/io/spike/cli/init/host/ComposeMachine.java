package io.spike.cli.init.host;

import io.spike.cli.init.spec.ComposeFile;
import io.spike.cli.init.spec.Server;
import io.spike.cli.init.spec.ServerSettings;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prepares the volumes from a container. Compose then starts the servers, and recreates those whose settings have changed. */
public final class ComposeMachine implements Machine {

  @Override
  public String user(Server server) {
    return ComposeFile.USER;
  }

  @Override
  public void check(HostFiles files) throws CommandException {
    if (Files.isDirectory(Path.of(SystemdMachine.RUNNING)))
      throw CommandException
          .usage("--compose is for the container; run 'docker compose up -d' in '" + files.directory() + "'.");
  }

  @Override
  public boolean mayBeRunning(Server server) {
    return Files.exists(Path.of(server.configDirectory()).resolve(ServerSettings.FILE));
  }

  @Override
  public boolean canWrite(Server server, Path directory) throws IOException, InterruptedException {
    return Ownership.canWrite(directory, user(server), "--clear-groups");
  }

  @Override
  public boolean supportsTpm() {
    return false;
  }

  @Override
  public String eraseCommand() {
    return "docker compose down --volumes";
  }

  @Override
  public void start(Server server, HostFiles files, boolean hasNewSettings, boolean staysConnected) throws IOException {
    Ownership.giveTo(Path.of(server.dataDirectory()), user(server));
  }

  @Override
  public boolean installCompanions(HostFiles files) {
    return false;
  }

  @Override
  public boolean isReady(Server server) {
    return false;
  }
}
