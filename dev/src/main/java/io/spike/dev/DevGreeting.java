package io.spike.dev;

import io.spike.api.ShellWord;
import io.spike.cli.context.DevFile;
import java.io.PrintWriter;
import java.nio.file.Path;

/** The message printed when the cluster is ready. */
final class DevGreeting {

  /** The command as the user typed it, such as {@code bin/spike}. */
  static final String LAUNCHER = ShellWord.of(System.getProperty("spike.command", "./spike"));

  private DevGreeting() {}

  /** Prints {@code ready} and the next steps. */
  static void print(PrintWriter out, Path data, ClusterLayout layout, String consoleLink) {
    boolean isDefault = data.equals(Path.of(DevFile.DEFAULT_DIRECTORY).toAbsolutePath().normalize());
    String option = isDefault ? "" : " --data-dir " + ShellWord.of(data.toString());
    out.println("ready");
    out.println();
    out.println(
        layout.nodes().size() + " Nexus nodes, " + layout.keepers().size() + " Keepers; data and logs in " + data
            + "; Ctrl-C stops the cluster. From another shell" + (isDefault ? " in this directory:" : ":"));
    out.println();
    if (!isDefault)
      out.println("  eval \"$(" + LAUNCHER + " dev env" + option + ")\"");
    out.println("  " + LAUNCHER + " secret put tenants/acme/db/creds user=app password=s3cret");
    out.println("  " + LAUNCHER + " secret get tenants/acme/db/creds");
    out.println("  " + LAUNCHER + " dev kill leader" + option + "      # then read and write again");
    out.println("  " + LAUNCHER + " dev ps" + option);
    out.println();
    out.println("Web console: " + consoleLink);
    out.println("The link works once; '" + LAUNCHER + " ui' prints another.");
    out.println();
    out.println("For development only: the shards that unseal this cluster are stored in "
        + data.resolve("dev-recovery") + ".");
    out.flush();
  }
}
