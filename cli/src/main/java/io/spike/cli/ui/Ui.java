package io.spike.cli.ui;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.login.Browser;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;

/**
 * The {@code spike ui} command: serves the web console on loopback with the caller's identity until it is interrupted.
 */
public final class Ui extends ClusterVerb {

  private static final String PORT = "--port";
  private static final String NO_BROWSER = "--no-browser";
  private static final int MAX_PORT = 65_535;

  public Ui() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command
        .named("ui", "", "Open the web console with your identity.",
            "Serves the console on 127.0.0.1 until it is interrupted, and prints a link that works once."
                + "\n\nExample:\n  spike ui --context prod")
        .with(Flag.value("PORT", "port to listen on (default: any free port)", PORT))
        .with(Flag.toggle("only print the link", NO_BROWSER));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    var _ = parsed.arguments(0, 0);
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException.usage("the console sends many requests; omit " + GlobalOptions.REQUEST_ID + ".");
    String port = parsed.value(PORT, "0");
    if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT)
      throw CommandException.usage(PORT + " must be a number from 0 to " + MAX_PORT + ".");
    return client -> {
      try (ConsoleProxy proxy = ConsoleProxy.start(Integer.parseInt(port), client)) {
        console.notice(
            "serving the console" + identitySuffix(client) + "; Ctrl-C ends the session. This link works once:");
        console.out().println(proxy.link());
        console.out().flush();
        if (!parsed.has(NO_BROWSER))
          Browser.open(proxy.link(), console);
        Thread.currentThread().join();
      } catch (IOException e) {
        throw CommandException
            .usage("cannot listen on 127.0.0.1:" + port + " (" + e.getMessage() + "); choose another " + PORT + ".");
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return ExitCode.OK;
    };
  }

  /** Fails for a wrong address or credential, but not for a sealed cluster, whose status the console can show. */
  private static String identitySuffix(SpikeClient client) {
    try {
      return " as " + client.whoAmI().spiffeId();
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_READY)
        throw e;
      return "";
    }
  }
}
