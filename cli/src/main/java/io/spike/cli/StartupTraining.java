package io.spike.cli;

import io.spike.cli.command.CommandTable;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.output.Renderer;
import io.spike.cli.process.ProgramErrors;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The main class of the training run that records the JVM's ahead-of-time (AOT) cache. It loads every command group's
 * table, so that no command pays for that at startup.
 */
public final class StartupTraining {

  private StartupTraining() {}

  /** @param arguments two commands, with {@code then} between them. The first must end without finding its program */
  public static void main(String[] arguments) {
    loadAllGroups(CommandTree.TOP_LEVEL);
    // A read with -f yaml would otherwise load the YAML library from its jar.
    var _ = Renderer.yaml(Map.of("key", "value"));
    int then = List.of(arguments).indexOf("then");
    int status = Spike.run(Arrays.copyOf(arguments, then), Console.ofProcess(new ContextConnector()));
    if (status != ProgramErrors.NOT_FOUND)
      throw new IllegalStateException("the first command exited with " + status);
    Spike.main(Arrays.copyOfRange(arguments, then + 1, arguments.length));
  }

  private static void loadAllGroups(CommandTable table) {
    for (var entry : table.entries().values()) {
      if (entry instanceof CommandTable.Group group) {
        loadAllGroups(group.table().get());
      }
    }
  }
}
