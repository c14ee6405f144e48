package io.spike.cli.connection;

import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.Context;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;

/**
 * Applies the command's context (named connection settings, as in kubectl), then connects with a login token or with an
 * SVID (SPIFFE certificate).
 */
public final class ContextConnector implements Connector {

  private final Connector svidConnector = new WorkloadConnector();

  @Override
  public SpikeClient connect(Console console, GlobalOptions options) throws CommandException {
    CurveWarmUp.startOnce();
    ActiveContext active = active(console, options);
    if (!active.usesToken())
      return svidConnector.connect(active.console(), options);
    TokenConnection connection = TokenConnection.of(active, options.addresses());
    return connection.open(active.token(connection.addresses()));
  }

  @Override
  public SpikeClient connectLongRunning(Console console, GlobalOptions options) throws CommandException {
    CurveWarmUp.startOnce();
    ActiveContext active = active(console, options);
    if (!active.usesToken())
      return svidConnector.connectLongRunning(active.console(), options);
    TokenConnection connection = TokenConnection.of(active, options.addresses());
    return SpikeClient.open(connection.settings(active.token(connection.addresses())));
  }

  private static ActiveContext active(Console console, GlobalOptions options) throws CommandException {
    ActiveContext active = ActiveContext.of(console, options.context(), options.addresses());
    Context context = active.context();
    if (context != null && !active.overriddenBy().isEmpty())
      console.hint("context '" + context.name() + "' is overridden by " + String.join(", ", active.overriddenBy()));
    return active;
  }
}
