package io.spike.cli.init.host;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The owner of the administrator's directory, who has run the command with sudo. What it writes belongs to that user. */
public record SudoUser(Path directory, String name, int userId, int groupId) {

  /** Empty in a root shell, and for a directory that someone else owns. */
  public static Optional<SudoUser> find(Path directory, Console console) throws IOException {
    if (!console.variable("SUDO_COMMAND").contains("spike init") || Platform.CURRENT.userId() != 0
        || !(console.variable("SUDO_UID") + " " + console.variable("SUDO_GID")).matches("[1-9]\\d{0,9} \\d{1,10}"))
      return Optional.empty();
    SudoUser user = new SudoUser(directory, console.variable("SUDO_USER"),
        Integer.parseUnsignedInt(console.variable("SUDO_UID")), Integer.parseUnsignedInt(console.variable("SUDO_GID")));
    return Files.notExists(directory) || Files.getAttribute(directory, "unix:uid").equals(user.userId)
        ? Optional.of(user)
        : Optional.empty();
  }

  /** Gives root's files in the directory to the user. Symbolic links in it are not followed. */
  public void returnFiles() throws IOException {
    if (Files.notExists(directory))
      return;
    try (Stream<Path> tree = Files.walk(directory.toRealPath())) {
      for (Path file : tree.toList()) {
        if (Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS).equals(0)) {
          Files.setAttribute(file, "unix:gid", groupId, NOFOLLOW_LINKS);
          Files.setAttribute(file, "unix:uid", userId, NOFOLLOW_LINKS);
        }
      }
    }
  }

  /** Runs as the user, so that the context is in that user's configuration. Returns the command's output. */
  public String importContext(Path client) throws IOException, InterruptedException, CommandException {
    returnFiles();
    return Programs.require("runuser", "-u", name, "--", System.getProperty("spike.command", "spike"), "context",
        "import", client.toAbsolutePath().toString());
  }
}
