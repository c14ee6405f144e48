package io.spike.cli;

import io.spike.cli.command.CommandTable;
import io.spike.cli.output.Renderer;
import java.util.Map;

/**
 * The main class of the training run that records the JVM's ahead-of-time (AOT) cache. It loads every command group's
 * table, so that no command pays for that at startup.
 */
public final class StartupTraining {

  private StartupTraining() {}

  public static void main(String[] arguments) {
    loadAllGroups(CommandTree.TOP_LEVEL);
    // A read with -f yaml would otherwise load the YAML library from its jar.
    var _ = Renderer.yaml(Map.of("key", "value"));
    Spike.main(arguments);
  }

  private static void loadAllGroups(CommandTable table) {
    for (var entry : table.entries().values()) {
      if (entry instanceof CommandTable.Group group) {
        loadAllGroups(group.table().get());
      }
    }
  }
}
