package io.spike.identity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds SVID files that any user of the machine can misuse. This is no error, because Kubernetes mounts Secrets that way
 * by default. Avoids lambdas to keep the CLI's start-up fast.
 */
final class FileExposure {

  private FileExposure() {}

  static List<String> warnings(SvidFiles files) {
    List<String> warnings = new ArrayList<>();
    if (isOpenToOthers(files.key(), PosixFilePermission.OTHERS_READ)) {
      warnings.add("every user can read the private key in '" + files.key()
          + "' and act as its identity; run 'chmod o-rwx' on it, or mount it with defaultMode 0440");
    }
    List<Path> bundles = new ArrayList<>(files.federatedBundles().values());
    bundles.addFirst(files.bundle());
    for (Path bundle : bundles) {
      if (isOpenToOthers(bundle, PosixFilePermission.OTHERS_WRITE)) {
        warnings.add("every user can write the bundle in '" + bundle
            + "' and impersonate any peer; run 'chmod o-w' on it");
      }
    }
    return warnings;
  }

  private static boolean isOpenToOthers(Path file, PosixFilePermission access) {
    try {
      Path real = file.toRealPath();
      boolean open = Files.getPosixFilePermissions(real).contains(access);
      for (Path folder = real.getParent(); open && folder != null; folder = folder.getParent()) {
        open = Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE);
      }
      return open;
    } catch (IOException | UnsupportedOperationException ignored) {
      // Loading the SVID reports a missing file, and some file systems have no POSIX permissions.
      return false;
    }
  }
}
