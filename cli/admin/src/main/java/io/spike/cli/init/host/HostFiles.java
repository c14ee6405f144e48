package io.spike.cli.init.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Companion;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Server;
import io.spike.cli.init.spec.ServerSettings;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A host's directory, as {@code spike init} writes it or as it is installed. */
public record HostFiles(Path directory, ClusterSpec spec, Host host) {

  static boolean exists(Path directory) {
    return Files.exists(directory.resolve(SetupDirectory.HOST_FILE))
        && Files.exists(directory.resolve(ClusterSpec.FILE));
  }

  /** Also checks the certificates, so that an incomplete copy replaces nothing. */
  public static HostFiles read(Path directory) throws IOException, CommandException {
    if (!exists(directory))
      throw CommandException
          .usage("'" + directory + "' is not a host's directory; name one that 'spike init' wrote, such as "
              + SetupDirectory.DEFAULT + "/hosts/NAME.");
    // The second 'scp -r' or 'cp -r' to the same name puts the new files inside the old ones.
    for (Path entry : PrivateFiles.list(directory)) {
      if (exists(entry))
        throw CommandException.usage("'" + directory + "' contains another host directory, '" + entry
            + "', and may be outdated; delete it, and copy it again.");
    }
    ClusterSpec spec = ClusterSpec.read(directory);
    HostFiles files = new HostFiles(directory, spec, findHost(directory, spec).orElseThrow(
        () -> CommandException
            .usage("the files in '" + directory + "' do not belong together; copy the directory again.")));
    for (Server server : spec.usesSpire() ? List.<Server>of() : List.of(Server.values())) {
      ContextDirectory.requireUsable(directory.resolve(server.command()));
    }
    for (Companion companion : Companion.values()) {
      if (!spec.usesSpire() && files.has(companion))
        ContextDirectory.requireUsable(directory.resolve(companion.directoryName()));
    }
    return files;
  }

  /** False for the files that 0.4.0 wrote. */
  boolean has(Companion companion) {
    return Files.isDirectory(directory.resolve(companion.directoryName()));
  }

  /** Returns whether any has changed. */
  boolean copyCertificates(Path source, Path target, PrivateFiles.Access access) throws IOException {
    boolean changed = false;
    if (!spec.usesSpire()) {
      for (String name : List.of(ContextDirectory.BUNDLE, ContextDirectory.KEY, ContextDirectory.CERTIFICATE)) {
        changed |= PrivateFiles.write(target.resolve(name), Files.readAllBytes(source.resolve(name)), access);
      }
    }
    return changed;
  }

  static String readSettings(Path source) throws CommandException {
    Path file = source.resolve(ServerSettings.FILE);
    return TextFile.read(file, file.toString()).replace("\r\n", "\n");
  }

  static Optional<Host> findHost(Path directory, ClusterSpec spec) throws CommandException {
    Path file = directory.resolve(SetupDirectory.HOST_FILE);
    String name = TextFile.read(file, file.toString()).strip();
    return spec.hosts().stream().filter(host -> host.name().equals(name)).findFirst();
  }

  /** The files that a server reads only when it starts, by name. */
  Map<String, byte[]> settings(Server server) throws IOException, CommandException {
    Path source = directory.resolve(server.command());
    String settings = readSettings(source);
    Map<String, byte[]> files = new HashMap<>(Map.of(ServerSettings.FILE, settings.getBytes(UTF_8)));
    for (Map.Entry<String, String> file : BackupLocation.FILES.entrySet()) {
      if (settings.contains(file.getKey() + "="))
        files.put(file.getValue(), Files.readAllBytes(source.resolve(file.getValue())));
    }
    return files;
  }
}
