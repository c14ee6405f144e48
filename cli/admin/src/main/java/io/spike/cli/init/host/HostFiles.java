package io.spike.cli.init.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.directory.SetupDirectory;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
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
    return files;
  }

  static Optional<Host> findHost(Path directory, ClusterSpec spec) throws CommandException {
    Path file = directory.resolve(SetupDirectory.HOST_FILE);
    String name = TextFile.read(file, file.toString()).strip();
    return spec.hosts().stream().filter(host -> host.name().equals(name)).findFirst();
  }

  /** The files that a server reads only when it starts, by name. */
  Map<String, byte[]> settings(Server server) throws IOException, CommandException {
    Path source = directory.resolve(server.command());
    String settings = TextFile.read(source.resolve(ServerSettings.FILE),
        source.resolve(ServerSettings.FILE).toString()).replace("\r\n", "\n");
    Map<String, byte[]> files = new HashMap<>(Map.of(ServerSettings.FILE, settings.getBytes(UTF_8)));
    for (Map.Entry<String, String> file : BackupLocation.FILES.entrySet()) {
      if (settings.contains(file.getKey() + "="))
        files.put(file.getValue(), Files.readAllBytes(source.resolve(file.getValue())));
    }
    return files;
  }
}
