package io.spike.cli;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commands that are separate programs: the servers and the development cluster. They are loaded by name,
 * because most are not on the class path of ordinary commands.
 */
final class StandalonePrograms {

  private record Program(String name, String mainClass, String summary) {}

  private static final List<Program> ALL = List.of(
      new Program("dev", "io.spike.dev.DevMain", "Run a development cluster on this machine."),
      new Program("nexus", "io.spike.nexus.NexusMain",
          "Run a Nexus node (the secret store server), configured by environment variables."
              + "\n'spike nexus --help' lists the settings."),
      new Program("keeper", "io.spike.keeper.KeeperMain",
          "Run a Keeper (holds one shard of the root key), configured by environment variables."
              + "\n'spike keeper --help' lists the settings."),
      new Program("sync", "io.spike.sync.SyncMain", """
          Run the controller that copies secrets into Kubernetes Secrets.
          'spike sync --help' lists the settings.

          Example:
            spike sync --cluster prod --bindings web=acme,shop=acme --namespace spike"""),
      new Program("rotator", "io.spike.rotator.RotatorMain", """
          Run the controller that rotates secrets by their rules.
          'spike rotator --help' lists the settings. 'spike rotator check' tests the targets without changing them.
          Example:
            spike rotator --targets targets.yaml"""));

  private StandalonePrograms() {}

  /** Describes each program for help and completion. */
  static List<Command> commands() {
    return ALL.stream().map(StandalonePrograms::describe).toList();
  }

  /** A main class on the class path can declare its flags and subcommands in a static {@code command()} method. */
  private static Command describe(Program program) {
    try {
      return (Command) Class.forName(program.mainClass, false, StandalonePrograms.class.getClassLoader())
          .getMethod("command")
          .invoke(null);
    } catch (ClassNotFoundException | NoSuchMethodException _) {
      return Command.named(program.name, "", program.summary);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot describe 'spike " + program.name + "'", e);
    }
  }

  private static @Nullable Program find(String name) {
    for (Program program : ALL) {
      if (program.name.equals(name))
        return program;
    }
    return null;
  }

  /** Whether the first argument is a program. */
  static boolean isProgram(String[] arguments) {
    return arguments.length > 0 && find(arguments[0]) != null;
  }

  /** Runs the program with the arguments after its name. It may exit the process. */
  static void run(String[] arguments) throws CommandException {
    Program program = find(arguments[0]);
    String[] rest = Arrays.copyOfRange(arguments, 1, arguments.length);
    try {
      Class.forName(program == null ? "" : program.mainClass).getMethod("main", String[].class).invoke(null,
          (Object) rest);
    } catch (ClassNotFoundException | NoSuchMethodException | IllegalAccessException _) {
      throw new CommandException(ExitCode.UNAVAILABLE,
          "'spike " + arguments[0] + "' is not on the class path; run it with the spike launcher script.");
    } catch (InvocationTargetException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "'spike " + arguments[0] + "' failed: " + e.getCause() + ".");
    }
  }
}
