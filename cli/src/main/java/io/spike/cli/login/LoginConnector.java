package io.spike.cli.login;

import static io.spike.cli.context.Setting.CA_BUNDLE;
import static io.spike.cli.context.Setting.ISSUER;
import static io.spike.cli.context.Setting.ROLE;
import static io.spike.cli.context.Setting.SERVER_CA;
import static io.spike.cli.context.Setting.TENANT;
import static io.spike.cli.context.Setting.TRUST_ROOT;

import io.spike.api.LoginAnswer;
import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.connection.TokenConnection;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.ConfigFile;
import io.spike.cli.context.Context;
import io.spike.cli.context.Setting;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.CallOptions;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import java.util.List;

/** Logs in for one command, as {@code spike login --token-only} would. The token stays in memory. */
public final class LoginConnector implements Connector {

  private static final List<Setting> SETTINGS = List.of(ISSUER, TENANT, ROLE, CA_BUNDLE, SERVER_CA, TRUST_ROOT);

  private final ParsedArguments parsed;

  private LoginConnector(ParsedArguments parsed) {
    this.parsed = parsed;
  }

  public static Command addTo(Command command) {
    CredentialFlags.addTo(command);
    for (Setting setting : SETTINGS) {
      command.with(setting.toFlag());
    }
    return command;
  }

  public static boolean isRequested(ParsedArguments parsed) {
    return CredentialFlags.isPresent(parsed);
  }

  /** Validates the login flags, and returns {@code fallback} if there are none. */
  public static Connector of(ParsedArguments parsed, Connector fallback) throws CommandException {
    CredentialFlags.validate(parsed);
    if (isRequested(parsed))
      return new LoginConnector(parsed);
    for (Setting setting : SETTINGS) {
      if (parsed.has(setting.flag()))
        throw CommandException
            .usage(setting.flag() + " applies only to a login; add --jwt-file, or --role-id and --secret-id-file.");
    }
    return fallback;
  }

  @Override
  public SpikeClient connect(Console console, GlobalOptions options) throws CommandException {
    Context context = resolveContext(console, options);
    LoginAnswer login = Login.login(context, parsed, CallOptions.DEFAULT.withDeadline(options.timeout()), console);
    return connection(context, console).open(login.token());
  }

  @Override
  public SpikeClient connectLongRunning(Console console, GlobalOptions options) throws CommandException {
    Context context = resolveContext(console, options);
    ClientSettings settings = connection(context, console).anonymous().withDeadline(options.timeout());
    return SpikeClient.open(settings.withToken(CredentialFlags.stayLoggedIn(settings, context, parsed, console)));
  }

  private Context resolveContext(Console console, GlobalOptions options) throws CommandException {
    // Unlike 'spike login', this creates no context, so an unknown name is a mistake.
    ConfigFile config = ConfigFile.read(console);
    String name = config.selectedName(options.context(), console);
    if (!name.isEmpty()) {
      var _ = config.require(name);
    }
    return Login.resolveContext(parsed, options, console, /* willBeSaved= */ false);
  }

  private static TokenConnection connection(Context context, Console console) throws CommandException {
    return TokenConnection.of(ActiveContext.overridingEnvironment(context, console), List.of());
  }
}
