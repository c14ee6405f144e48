package io.spike.dev;

import io.spike.api.platform.Platform;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.process.CallersEnvironment;
import io.spike.cli.process.SignalForwarder;
import io.spike.identity.SvidConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** {@code spike dev as}: runs a command with another identity, for testing policies. */
final class DevAs implements DevSubcommand {

  private static final int EXIT_NOT_STARTED = 127;

  @Override
  public Command command() {
    return Command.named("as", "SPIFFE-ID -- CMD...",
        "Run a command with the given SPIFFE ID."
            + "\nThe command gets its own Workload API socket, and its exit code is passed through." + "\n\nExample:"
            + "\n  spike dev as spiffe://spike.ist/workload/shop -- ./spike secret get app/db")
        .with(DATA);
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err)
      throws CommandException, DevException, IOException {
    List<String> words = parsed.arguments(2, Integer.MAX_VALUE);
    DevFile cluster = DevSubcommand.findRunningCluster(parsed);
    try (ControlClient control = ControlClient.connect(cluster)) {
      String socket = control.request("as", words.getFirst()).getFirst().getFirst();
      return run(words.subList(1, words.size()), cluster, socket, err);
    }
  }

  private static int run(List<String> command, DevFile cluster, String socket, PrintWriter err) {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    CallersEnvironment.restore(builder.environment());
    builder.environment().putAll(DevEnv.variables(cluster));
    builder.environment().keySet().removeAll(SvidConfig.FILE_VARIABLES);
    builder.environment().remove(ActiveContext.TOKEN);
    builder.environment().put("SPIFFE_ENDPOINT_SOCKET", socket);
    // Controllers such as the rotator start outside Linux only in development mode.
    if (!Platform.CURRENT.isLinux())
      builder.environment().put("SPIKE_DEVELOPMENT", "true");
    // Replace the superuser token from 'spike dev env', but leave a token for another Vault alone.
    if (!cluster.vault().isEmpty() && cluster.vault().equals(builder.environment().get("VAULT_ADDR"))
        && builder.environment().remove("VAULT_TOKEN") != null) {
      builder.environment().putAll(VaultLogin.variables(cluster, socket, err));
    }
    try {
      return SignalForwarder.run(builder);
    } catch (IOException e) {
      err.println("Error: '" + command.getFirst() + "' cannot be run: " + e.getMessage() + ".");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return EXIT_NOT_STARTED;
  }
}
