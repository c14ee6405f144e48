package io.spike.cli.connection;

import io.spike.cli.command.Console;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;

/** The trust domain of the cluster that commands connect to. */
public final class ClusterTrustDomain {

  private ClusterTrustDomain() {}

  /** Reads it from the context, the environment or the development cluster in use. */
  public static String of(ParsedArguments parsed, Console console) throws CommandException {
    ActiveContext active = ActiveContext.of(parsed, console);
    return (active.usesToken() ? TokenConnection.roles(active.console()) : ConnectionConfig.rolesFor(active.console()))
        .trustDomain();
  }
}
