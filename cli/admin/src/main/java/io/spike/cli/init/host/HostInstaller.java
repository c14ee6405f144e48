package io.spike.cli.init.host;

import io.spike.cli.command.Console;
import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Server;
import io.spike.cli.init.spec.ServerSettings;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Installs a host's files and starts its servers. An interrupted run can be repeated. */
public record HostInstaller(HostFiles files, Machine machine, Console console) {

  /** Marks settings that are installed, but that the running server has not read. */
  private static final String RESTART_DUE = "restart-due";

  /** @param isBehindNat whether the host's address is known not to be a local one */
  public void install(boolean isBehindNat, boolean allowOutdated)
      throws IOException, InterruptedException, CommandException {
    machine.check(files);
    HostChecks checks = new HostChecks(files, machine);
    if (!isBehindNat)
      checks.requireOwnName();
    // A host that has since been shut down must not keep the others from getting new certificates.
    if (!checks.requireNoOtherInstallation(allowOutdated))
      checks.requireKnownNames();
    checks.requireFreePorts();
    Map<Server, Map<String, byte[]>> settings = new EnumMap<>(Server.class);
    for (Server server : Server.values()) {
      settings.put(server, files.settings(server));
    }
    boolean staysConnected = sharesCaWithInstalledFiles();
    prepareDirectories();
    Path keeper = Path.of(Server.KEEPER.configDirectory());
    new SealerKey(keeper, Path.of(ServerSettings.SHARD_FILE), machine).update(files.spec(), keeper.resolve(RESTART_DUE))
        .ifPresent(created -> console.out().print("Created the sealer's key: " + created.describe() + "\n"));
    publish(files.directory().resolve(ClusterSpec.FILE));
    publish(files.directory().resolve(SetupDirectory.HOST_FILE));
    if (!files.spec().usesSpire())
      publish(files.directory().resolve(Server.NEXUS.command()).resolve(ContextDirectory.BUNDLE));
    boolean changed = machine.installCompanions(files);
    // 'finish' takes new certificates as proof of new settings, so servers that work get them after their restart.
    boolean restartsFirst = staysConnected && machine.isReady(Server.KEEPER) && machine.isReady(Server.NEXUS);
    for (Map.Entry<Server, Map<String, byte[]>> each : settings.entrySet()) {
      copySettings(each.getKey(), each.getValue());
      changed |= !restartsFirst && copyCertificates(each.getKey());
    }
    // Only now, because a server is not ready while the other has the files of another CA.
    for (Server server : Server.values()) {
      Path restartDue = Path.of(server.configDirectory()).resolve(RESTART_DUE);
      machine.start(server, files, Files.exists(restartDue), staysConnected);
      console.out().flush();
      changed |= Files.deleteIfExists(restartDue);
    }
    for (Server server : Server.values()) {
      changed |= copyCertificates(server);
    }
    console.out().println(
        changed ? "Installed the files of " + files.host().name() + "." : "These files were already installed.");
  }

  private boolean sharesCaWithInstalledFiles() throws CommandException {
    Path root = Path.of(Server.CONFIG_ROOT);
    return HostFiles.exists(root)
        && (files.spec().usesSpire() || !Collections.disjoint(ClusterSpec.read(root).bundle(), files.spec().bundle()));
  }

  private void prepareDirectories() throws IOException, InterruptedException, CommandException {
    if (files.spec().backup().isDirectory())
      prepareBackupDirectory(Path.of(files.spec().backup().target()));
    for (Server server : Server.values()) {
      Ownership.letRead(Files.createDirectories(Path.of(server.configDirectory())), machine.user(server));
    }
  }

  /** Takes over only an empty directory of root, because any other may be in use, also by another host's node. */
  private void prepareBackupDirectory(Path directory) throws IOException, InterruptedException, CommandException {
    String user = machine.user(Server.NEXUS);
    if (!Files.isDirectory(Objects.requireNonNull(directory.getParent())))
      throw CommandException.usage(
          directory.getParent() + " does not exist; mount the backup disk, or correct --backup of 'spike init'.");
    Files.createDirectories(directory);
    if (machine.canWrite(Server.NEXUS, directory))
      return;
    if (Files.getAttribute(directory, "unix:uid").equals(0) && PrivateFiles.list(directory).isEmpty())
      Ownership.giveTo(directory, user);
    if (!machine.canWrite(Server.NEXUS, directory))
      throw CommandException
          .usage("the user " + user + " cannot write to " + directory
              + "; if only this cluster uses it, run 'sudo chown -R "
              + user + " " + directory + "'. On a shared directory, that user needs the same ID on every host.");
  }

  private void publish(Path source) throws IOException {
    PrivateFiles.write(Path.of(Server.CONFIG_ROOT).resolve(String.valueOf(source.getFileName())),
        Files.readAllBytes(source), Ownership::publish);
  }

  private void copySettings(Server server, Map<String, byte[]> settings) throws IOException {
    Path target = Path.of(server.configDirectory());
    PrivateFiles.Access access = file -> Ownership.letRead(file, machine.user(server));
    for (Map.Entry<String, byte[]> file : settings.entrySet()) {
      if (!PrivateFiles.hasContent(target.resolve(file.getKey()), file.getValue()))
        PrivateFiles.write(target.resolve(RESTART_DUE), "");
      PrivateFiles.write(target.resolve(file.getKey()), file.getValue(), access);
    }
    for (String name : BackupLocation.FILES.values()) {
      if (!settings.containsKey(name))
        Files.deleteIfExists(target.resolve(name));
    }
  }

  private boolean copyCertificates(Server server) throws IOException {
    return files.copyCertificates(files.directory().resolve(server.command()), Path.of(server.configDirectory()),
        file -> Ownership.letRead(file, machine.user(server)));
  }
}
