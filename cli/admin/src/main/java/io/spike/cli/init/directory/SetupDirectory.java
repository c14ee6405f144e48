package io.spike.cli.init.directory;

import io.spike.api.text.ShellWord;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.ClusterState;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Server;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The layout of the administrator's directory. It has no absolute paths, so it can be moved to offline storage and back. */
public record SetupDirectory(Path root) {

  public static final String DEFAULT = "spike-cluster";
  /** The file that names the host of a host's directory. */
  public static final String HOST_FILE = "host";
  public static final String LOG_KEY = "audit.key";

  public boolean exists() {
    return Files.exists(root.resolve(ClusterSpec.FILE));
  }

  public ClusterSpec spec() throws CommandException {
    if (!exists() || Files.exists(root.resolve(HOST_FILE)))
      throw CommandException
          .usage("'" + root + "' is not a readable directory of 'spike init'; name that directory with --dir.");
    return ClusterSpec.read(root);
  }

  public ClusterState state() throws CommandException {
    return ClusterState.read(root);
  }

  public void save(ClusterState state) throws IOException {
    PrivateFiles.write(root.resolve(ClusterState.FILE), state.format());
  }

  public CaKeys caKeys() {
    return new CaKeys(root.resolve("ca-keys"));
  }

  public Path host(Host host) {
    return root.resolve("hosts").resolve(host.name());
  }

  public CertificateFiles certificate(Host host, Server server) {
    return new CertificateFiles(host(host).resolve(server.command()));
  }

  public Path clients() {
    return root.resolve("clients");
  }

  public Path shards() {
    return root.resolve("shards");
  }

  /** Encrypted files for the holders of recovery shards. */
  public Path holders() {
    return root.resolve("holders");
  }

  /** The prefix of a command that may read the backups, whose directory belongs to the nodes' user. */
  public String sudoForRestore() throws CommandException {
    BackupLocation source = state().restoreFrom();
    return source != null && source.isDirectory() ? "sudo " : "";
  }

  public Path kit() {
    return root.resolve("recovery-kit");
  }

  /** The content of those {@link BackupLocation#FILES} that exist, by name. */
  public Map<String, byte[]> bucketFiles() throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    for (String name : BackupLocation.FILES.values()) {
      if (Files.exists(root.resolve(name)))
        files.put(name, Files.readAllBytes(root.resolve(name)));
    }
    return files;
  }

  /** A subcommand of {@code spike init} for this directory, as the user would type it. */
  public String command(String words) {
    return "spike init " + words + (root.equals(Path.of(DEFAULT)) ? "" : " --dir " + ShellWord.of(root.toString()));
  }
}
