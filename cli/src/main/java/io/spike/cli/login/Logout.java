package io.spike.cli.login;

import io.spike.api.LoginAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.Verb;
import io.spike.cli.connection.TokenConnection;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.ConfigFile;
import io.spike.cli.context.Context;
import io.spike.cli.context.TokenFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;

/** The {@code spike logout} command: revokes the current token and deletes the stored copy. */
public final class Logout implements Verb {

  @Override
  public Command command() {
    return GlobalOptions.addTimeout(GlobalOptions.addContext(GlobalOptions.addAddresses(Command.named("logout", "",
        "Revoke and delete the token of the current context.",
        "If SPIKE_TOKEN is set and --context is not given, revokes that token instead. A stored token is deleted even if",
        "it cannot be revoked."))), "15s");
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    GlobalOptions options = GlobalOptions.of(parsed, console);
    String token = console.variable(ActiveContext.TOKEN);
    if (options.context().isEmpty() && !token.isEmpty()) {
      try {
        revoke(ActiveContext.of(console, "", options.addresses()), token, options);
      } catch (SpikeException e) {
        throw e.invalidToken()
            ? new CommandException(ExitCode.DENIED, "Nothing was revoked: " + e.getMessage()
                + ". The token has expired, was already revoked, or belongs to another cluster.")
            : CallErrors.of(e, false);
      }
      console.out().println("The token in " + ActiveContext.TOKEN + " is no longer valid.");
      return ExitCode.OK;
    }
    if (!options.addresses().isEmpty())
      throw CommandException.usage("--addr applies only to the token in " + ActiveContext.TOKEN
          + "; a stored token is revoked at the addresses of its context.");
    ConfigFile config = ConfigFile.read(console);
    String name = config.selectedName(options.context(), console);
    LoginAnswer login = name.isEmpty() ? null : config.tokens().get(config.require(name));
    if (login == null) {
      console.out().println("Not logged in.");
      return ExitCode.OK;
    }
    Context context = config.require(name);
    ConfigFile.update(console, (_, tokens) -> tokens.remove(context));
    String stillValid = "was deleted but not revoked, and expires at " + TokenFile.expiry(login);
    try {
      revoke(ActiveContext.overridingEnvironment(context, console), login.token(), options);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.INVALID) {
        console.notice("the token " + stillValid + ": " + e.getMessage());
      } else if (!e.invalidToken() && login.expires().isAfter(Instant.now())) {
        throw new CommandException(CallErrors.of(e, false).exitCode(),
            "The token " + stillValid + ": " + e.getMessage() + ".");
      }
    } catch (CommandException e) {
      throw new CommandException(e.exitCode(), "The token " + stillValid + ": " + e.getMessage());
    }
    console.out().println("Logged out of context '" + name + "'.");
    return ExitCode.OK;
  }

  private static void revoke(ActiveContext active, String token, GlobalOptions options) throws CommandException {
    try (SpikeClient client = TokenConnection.of(active, options.addresses()).open(token)) {
      client.with(options.callOptions()).logout();
    }
  }
}
