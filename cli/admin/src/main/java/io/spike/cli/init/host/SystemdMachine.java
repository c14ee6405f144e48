package io.spike.cli.init.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.Sealer;
import io.spike.cli.init.spec.Server;
import io.spike.cli.init.spec.ServerSettings;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the servers with the units of the Debian package. */
public record SystemdMachine(Console console, Duration timeout) implements Machine {

  static final String RUNNING = "/run/systemd/system";
  private static final List<String> HIDDEN_DIRECTORIES = List.of("/home", "/root", "/tmp", "/var/tmp", "/run/user");
  /** These stay read-only with ProtectSystem=full. */
  private static final List<String> SYSTEM_DIRECTORIES = List.of("/usr", "/etc", "/boot", "/efi");
  private static final int PROBE_MILLIS = 3000;
  /** A node responds with 503 while its start can still fail, but also while it waits for other hosts or for admission. */
  private static final int MAX_STARTING_RESPONSES = 20;

  @Override
  public String user(Server server) {
    return server.service();
  }

  @Override
  public void check(HostFiles files) throws IOException, InterruptedException, CommandException {
    if (!Files.isDirectory(Path.of(RUNNING)) || !property(Server.NEXUS, "LoadState").equals("loaded"))
      throw CommandException.usage("this machine lacks systemd or the Debian package of SPIKE; install it, or run "
          + "'docker compose up -d' in '" + files.directory() + "'.");
    BackupLocation backup = files.spec().backup();
    if (backup.isDirectory() && HIDDEN_DIRECTORIES.stream().anyMatch(Path.of(backup.target())::startsWith))
      throw CommandException.usage("the services cannot see " + backup.target()
          + " from their sandbox; run 'spike init' again with a --backup such as /mnt/backups.");
    Map<String, String> overrides = variables(Server.NEXUS.overridesFile());
    for (String variable : ServerSettings.GENERATED_ONLY) {
      if (overrides.containsKey(variable))
        throw new CommandException(ExitCode.CONFLICT, Server.NEXUS.overridesFile() + " sets " + variable
            + ", which would override these files; remove that line, unless this machine belongs to another cluster.");
    }
  }

  @Override
  public boolean mayBeRunning(Server server) throws IOException, InterruptedException, CommandException {
    return property(server, "ActiveState").equals("active");
  }

  @Override
  public boolean canWrite(Server server, Path directory) throws IOException, InterruptedException {
    return Ownership.canWrite(directory, user(server), "--init-groups");
  }

  @Override
  public boolean supportsTpm() {
    return true;
  }

  @Override
  public String eraseCommand() {
    return "sudo systemctl stop spike-nexus spike-keeper && sudo rm -r " + Server.NEXUS.dataDirectory() + " "
        + Server.KEEPER.dataDirectory();
  }

  @Override
  public void start(Server server, HostFiles files, boolean hasNewSettings, boolean staysConnected)
      throws IOException, InterruptedException, CommandException {
    Path dropIns = Files.createDirectories(Path.of("/etc/systemd/system/" + server.service() + ".service.d"));
    Ownership.publish(dropIns);
    PrivateFiles.write(dropIns.resolve("20-init.conf"), dropIn(server, files.spec().backup()).getBytes(UTF_8),
        Ownership::publish);
    Programs.require("systemctl", "enable", "--no-reload", server.service());
    Programs.require("systemctl", "daemon-reload");
    boolean wasRunning = mayBeRunning(server);
    // Whoever installs one host after another must not take down the next before this one serves again.
    Path readinessDue = Path.of("/run", server.service() + ".readiness-due");
    if (!staysConnected)
      Files.deleteIfExists(readinessDue);
    else if (hasNewSettings && wasRunning && isReady(server))
      PrivateFiles.write(readinessDue, "");
    if (hasNewSettings || !wasRunning) {
      Programs.run("systemctl", "reset-failed", server.service());
      Programs.require("systemctl", "restart", server.service());
    }
    await(server, Files.exists(readinessDue));
    Files.deleteIfExists(readinessDue);
    if (hasNewSettings || !wasRunning)
      console.out().println((wasRunning ? "Restarted " : "Started ") + server.service() + ".");
  }

  @Override
  public boolean installCompanions(HostFiles files) throws IOException, InterruptedException, CommandException {
    return new CompanionInstaller(files, console).install();
  }

  @Override
  public boolean isReady(Server server) throws CommandException {
    return healthStatus(server, "/ready") == 200;
  }

  private String dropIn(Server server, BackupLocation backup) {
    TpmCredential key = new TpmCredential(Path.of(Server.KEEPER.configDirectory(), Sealer.KEY));
    String own = switch (server) {
      // A missing or hung backup disk must not keep the node from starting, so systemd must neither wait for it nor
      // touch it. 'strict' would remount it, and ReadWritePaths= would look it up.
      case NEXUS -> backup.isDirectory() ? "ProtectSystem=full\n" + allowSystemDirectory(backup) : "";
      case KEEPER -> key.formatDirectives()
          + new TpmCredential(key.key().resolveSibling(Sealer.PREVIOUS_KEY)).formatDirectives()
          + "ExecStartPre=+/bin/rm -f " + key.outdatedMarker() + "\n";
    };
    return """
        # Written by 'spike init install', which replaces this file.
        [Service]
        EnvironmentFile=
        EnvironmentFile=%s/%s
        EnvironmentFile=-%s
        %s""".formatted(server.configDirectory(), ServerSettings.FILE, server.overridesFile(), own);
  }

  private static String allowSystemDirectory(BackupLocation backup) {
    return SYSTEM_DIRECTORIES.stream().anyMatch(Path.of(backup.target())::startsWith)
        ? "ReadWritePaths=-" + backup.target() + "\n"
        : "";
  }

  private void await(Server server, boolean untilReady) throws IOException, InterruptedException, CommandException {
    long deadline = System.nanoTime() + timeout.toNanos();
    int restarts = Integer.parseInt(property(server, "NRestarts"));
    int unavailableResponses = 0;
    while (true) {
      int status = healthStatus(server, untilReady ? "/ready" : "/health");
      unavailableResponses = status == 503 ? unavailableResponses + 1 : 0;
      if (untilReady ? status == 200 : (status != 0 && status != 503) || unavailableResponses > MAX_STARTING_RESPONSES)
        return;
      // A node exits once on purpose when it finds that it must rejoin.
      boolean hasFailed = property(server, "ActiveState").equals("failed")
          || Integer.parseInt(property(server, "NRestarts")) > restarts + 1;
      if (hasFailed || System.nanoTime() - deadline > 0)
        throw new CommandException(ExitCode.NOT_READY,
            server.service() + (hasFailed ? " does not start" : " is not ready")
                + "; correct the cause, and run this again before you continue with another host. Its log ends with:",
            Programs.require("journalctl", "_SYSTEMD_UNIT=" + server.service() + ".service", "-n", "5", "-o", "cat")
                .lines().toList());
      Thread.sleep(500);
    }
  }

  /** 0 without a response. */
  private static int healthStatus(Server server, String route) throws CommandException {
    Map<String, String> settings = variables(server.configDirectory() + "/" + ServerSettings.FILE);
    settings.putAll(variables(server.overridesFile()));
    String address = settings.getOrDefault(server.healthVariable(), "").replaceFirst("^((0\\.0\\.0\\.0)?:)?(?=[0-9]+$)",
        "127.0.0.1:");
    try {
      HttpURLConnection connection = (HttpURLConnection) URI.create("http://" + address + route).toURL()
          .openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(PROBE_MILLIS);
      connection.setReadTimeout(PROBE_MILLIS);
      try {
        return connection.getResponseCode();
      } finally {
        connection.disconnect();
      }
    } catch (IOException | IllegalArgumentException _) {
      return 0;
    }
  }

  private static Map<String, String> variables(String file) throws CommandException {
    Map<String, String> variables = new HashMap<>();
    if (Files.exists(Path.of(file)))
      TextFile.read(Path.of(file), file).lines().map(line -> line.split("=", 2)).filter(pair -> pair.length == 2)
          .forEach(pair -> variables.put(pair[0].strip(), pair[1].strip().replaceAll("[\"']", "")));
    return variables;
  }

  private static String property(Server server, String name)
      throws IOException, InterruptedException, CommandException {
    return Programs.require("systemctl", "show", "--value", "--property", name, server.service());
  }
}
