package io.spike.cli.init.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Sets who can use installed files, whatever the umask is. */
final class Ownership {

  private Ownership() {}

  static void giveTo(Path directory, String user) throws IOException {
    Files.setOwner(directory, directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
  }

  static void letRead(Path path, String group) throws IOException {
    Files.setAttribute(path, "posix:group",
        path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group));
    Files.setPosixFilePermissions(path,
        PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-x---" : "rw-r-----"));
  }

  static void publish(Path path) throws IOException {
    Files.setPosixFilePermissions(path,
        PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
  }

  /** @param groupsFlag how {@code setpriv} sets the supplementary groups */
  static boolean canWrite(Path directory, String user, String groupsFlag) throws IOException, InterruptedException {
    return Programs.run("setpriv", "--reuid=" + user, "--regid=" + user, groupsFlag, "test", "-w", directory.toString())
        .succeeded();
  }
}
