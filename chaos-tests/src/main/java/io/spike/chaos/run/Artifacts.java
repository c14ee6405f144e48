package io.spike.chaos.run;

import io.spike.chaos.check.PorcupineChecker;
import io.spike.chaos.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Locates and builds what a fault test needs besides the distribution: the container image, an earlier release and the
 * Porcupine checker. Building may download packages, so it happens outside the sandbox.
 */
record Artifacts(Path root) {

  Path launcher() {
    return root.resolve("spike");
  }

  Path releasedLauncher() {
    return root.resolve("target/released-" + Options.PREVIOUS_RELEASE + "/spike");
  }

  Path image() {
    return root.resolve("target/chaos/image.tar");
  }

  Path porcupine() {
    return root.resolve("target/chaos/porcupine");
  }

  void build(Options options) throws IOException, InterruptedException {
    PorcupineChecker.build(root, porcupine());
    if (options.docker() && (!Files.exists(image()) || Files.getLastModifiedTime(image())
        .compareTo(Files.getLastModifiedTime(root.resolve("cli/target/dist/built"))) < 0)) {
      System.out.println("building the image");
      Path partial = root.resolve("target/chaos/image.partial");
      String output = Shell.run(root.resolve("scripts/release/image.sh"), partial);
      if (!Files.exists(partial)) {
        throw new IOException(output);
      }
      Files.move(partial, image(), StandardCopyOption.REPLACE_EXISTING);
    }
    Path released = releasedLauncher();
    if ((options.testRelease() || options.scenarios().contains(Scenario.UPGRADE))
        && !Files.exists(released.resolveSibling("cli/target/dist/built"))) {
      System.out.println("building release " + Options.PREVIOUS_RELEASE);
      Shell.run("bash", "-o", "pipefail", "-ec", """
          mkdir -p "${2%/*}"
          git -C "$0" archive "$1" | tar -x -C "${2%/*}"
          "$2" version""", root, Options.PREVIOUS_RELEASE, released);
    }
  }
}
