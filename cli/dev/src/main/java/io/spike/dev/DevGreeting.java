package io.spike.dev;

import io.spike.api.text.ShellWord;
import io.spike.cli.context.DevFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** The message printed when the cluster is ready. */
final class DevGreeting {

  /** The command as the user typed it, such as {@code bin/spike}. */
  static final String LAUNCHER = ShellWord.of(System.getProperty("spike.command", "./spike"));

  enum State {
    SERVING,
    /** Empty or sealed. */
    WAITING_FOR_OPERATOR
  }

  private DevGreeting() {}

  /** Prints {@code ready} and the next steps. */
  static void print(PrintWriter out, Path data, ClusterLayout layout, String consoleLink, State state) {
    boolean isDefault = data.equals(Path.of(DevFile.DEFAULT_DIRECTORY).toAbsolutePath().normalize());
    String option = isDefault ? "" : " --data-dir " + ShellWord.of(data.toString());
    out.println("ready");
    out.println();
    out.println(
        describe(layout) + "; data and logs in " + data
            + "; Ctrl-C stops the cluster. From another shell" + (isDefault ? " in this directory:" : ":"));
    out.println();
    if (!isDefault)
      out.println("  eval \"$(" + LAUNCHER + " dev env" + option + ")\"");
    nextCommands(state, option).forEach(command -> out.println("  " + LAUNCHER + " " + command));
    out.println();
    out.println("Web console: " + consoleLink);
    out.println("The link works once; '" + LAUNCHER + " ui' prints another.");
    out.println();
    out.println("For development only: " + (state == State.SERVING
        ? "the shards that unseal this cluster are stored in "
        : "once this cluster has shards, they are stored in ")
        + data.resolve("dev-recovery") + ".");
    out.flush();
  }

  static List<String> nextCommands(State state, String dataOption) {
    if (state == State.WAITING_FOR_OPERATOR)
      return List.of("status      # the cluster serves no secrets until you restore or unseal it; this shows how");
    return List.of("secret put acme/db/creds user=app password=s3cret", "secret get acme/db/creds",
        "dev kill leader" + dataOption + "      # then read and write again", "dev ps" + dataOption);
  }

  static String describe(ClusterLayout layout) {
    return count(layout.nodes().size(), "Nexus node") + " and " + count(layout.keepers().size(), "Keeper");
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
