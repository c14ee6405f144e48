package io.spike.cli.init.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.cli.command.Console;
import io.spike.cli.context.ContextDirectory;
import io.spike.cli.init.spec.Companion;
import io.spike.cli.init.spec.ServerSettings;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Installs the files of the rotation controller, which its user starts, and those of the check, whose timer it starts. */
record CompanionInstaller(HostFiles files, Console console) {

  /** Returns whether any file has changed. */
  boolean install() throws IOException, InterruptedException, CommandException {
    boolean changed = false;
    for (Companion companion : Companion.values()) {
      Path target = Path.of(companion.configDirectory());
      if (!files.has(companion))
        console.notice("these files have no certificate for " + companion.service()
            + "; run 'spike init' with this release, and install its files");
      else if (Files.exists(target.resolve(ContextDirectory.KEY)) && !Files.exists(target.resolve(ServerSettings.FILE)))
        console.notice(target + " has your own certificate, which 'spike init' does not renew; to use that of "
            + files.spec().id(companion.path()) + ", grant it access, delete the directory, and run this again");
      else
        changed |= install(companion, target);
    }
    return changed;
  }

  private boolean install(Companion companion, Path target) throws IOException, InterruptedException, CommandException {
    PrivateFiles.Access access = file -> Ownership.letRead(file, companion.service());
    access.apply(Files.createDirectories(target));
    Path source = files.directory().resolve(companion.directoryName());
    boolean hasNewSettings = PrivateFiles.write(target.resolve(ServerSettings.FILE),
        HostFiles.readSettings(source).getBytes(UTF_8), access);
    boolean changed = files.copyCertificates(source, target, access) || hasNewSettings;
    switch (companion) {
      case ROTATOR -> {
        if (!Files.exists(Path.of(Companion.TARGETS_FILE)))
          PrivateFiles.write(Path.of(Companion.TARGETS_FILE), "targets: {}\n".getBytes(UTF_8), access);
        if (hasNewSettings)
          Programs.require("systemctl", "try-restart", companion.service());
      }
      case CHECK -> {
        String timer = companion.service() + ".timer";
        if (!Programs.run("systemctl", "is-enabled", timer).output().startsWith("masked"))
          Programs.require("systemctl", "enable", "--now", timer);
      }
    }
    return changed;
  }
}
