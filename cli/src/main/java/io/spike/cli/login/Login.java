package io.spike.cli.login;

import static io.spike.cli.context.Setting.ADDRESSES;
import static io.spike.cli.context.Setting.CA_BUNDLE;
import static io.spike.cli.context.Setting.ISSUER;
import static io.spike.cli.context.Setting.ROLE;
import static io.spike.cli.context.Setting.SERVER_CA;
import static io.spike.cli.context.Setting.TENANT;
import static io.spike.cli.context.Setting.TRUST_ROOT;
import static io.spike.cli.login.CredentialFlags.JWT_FILE;
import static io.spike.cli.login.CredentialFlags.ROLE_ID;

import io.spike.api.CodeLoginRequest;
import io.spike.api.IssuerRequest;
import io.spike.api.LoginAnswer;
import io.spike.api.LoginOptionsAnswer;
import io.spike.api.LoginRequest;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.Verb;
import io.spike.cli.connection.TokenConnection;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.context.ConfigFile;
import io.spike.cli.context.Context;
import io.spike.cli.context.Setting;
import io.spike.cli.context.TokenFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;

/**
 * The {@code spike login} command: exchanges a JWT from an OpenID Connect provider or a file for a token, and stores it
 * in a context (a named set of connection settings).
 */
public final class Login implements Verb {

  static final String DEVICE = "--device";
  static final String CALLBACK_PORT = "--callback-port";

  private static final String NO_BROWSER = "--no-browser";
  private static final String TOKEN_ONLY = "--token-only";
  private static final String DEFAULT_CONTEXT = "default";
  private static final int MAX_PORT = 65_535;

  @Override
  public Command command() {
    Command command = Command.named("login", "",
        "Log in with a trusted issuer, and store the token for later commands.",
        "Opens a browser unless --device or --jwt-file is given. The settings are saved in a context, so the next login",
        "needs no flags, except --device or --jwt-file." + "\n\nExamples:"
            + "\n  spike login --addr https://spike.example.org:8200 --ca-bundle ca.pem --issuer corp"
            + "\n  spike login --addr https://spike.example.org --issuer corp"
            + "\n  spike login --device"
            + "\n  SPIKE_TOKEN=$(spike login --issuer github --role deploy --jwt-file id-token --token-only)");
    for (Setting setting : List.of(ADDRESSES, CA_BUNDLE, SERVER_CA, TRUST_ROOT, ISSUER, TENANT, ROLE)) {
      command.with(setting.toFlag());
    }
    command.with(Flag.toggle("log in with a code on another device, for machines without a browser", DEVICE));
    CredentialFlags.addTo(command)
        .with(Flag.toggle("print the token, and store nothing", TOKEN_ONLY))
        .with(Flag.toggle("print the provider's URL without opening a browser", NO_BROWSER))
        .with(Flag.value("PORT", "port of the redirect URI http://127.0.0.1:PORT/callback; 0 for any free port",
            CALLBACK_PORT).withDefault(8250));
    return GlobalOptions.addTimeout(GlobalOptions.addContext(command), "15s");
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectTogether(JWT_FILE, DEVICE, NO_BROWSER, CALLBACK_PORT);
    parsed.rejectTogether(DEVICE, NO_BROWSER, CALLBACK_PORT);
    parsed.rejectTogether(ROLE_ID, DEVICE, NO_BROWSER, CALLBACK_PORT);
    CredentialFlags.validate(parsed);
    if (parsed.number(CALLBACK_PORT) < 0 || parsed.number(CALLBACK_PORT) > MAX_PORT)
      throw CommandException.usage(CALLBACK_PORT + " must be between 0 and " + MAX_PORT + ".");
    GlobalOptions options = GlobalOptions.of(parsed, console);
    Context context = resolveContext(parsed, options, console, !parsed.has(TOKEN_ONLY));
    if (parsed.has(TOKEN_ONLY)) {
      console.out().println(login(context, parsed, options.callOptions(), console).token());
      return ExitCode.OK;
    }
    // Find out now, not after the user has signed in, if the token cannot be stored.
    ConfigFile.update(console, (_, _) -> {});
    LoginAnswer login = login(context, parsed, options.callOptions(), console);
    ConfigFile.update(console, (config, tokens) -> {
      if (config.current().isEmpty())
        config.use(context.name());
      config.put(context);
      tokens.put(context, login);
    });
    console.out().println(
        "Logged in to context '" + context.name() + "' as " + EscapedIds.toReadable(login.spiffeId()) + " until "
            + TokenFile.expiry(login) + ".");
    ActiveContext.warnIfUnused(context, console);
    return ExitCode.OK;
  }

  /** The selected context, changed by flags and variables with the same precedence as in other commands. */
  static Context resolveContext(ParsedArguments parsed, GlobalOptions options, Console console, boolean willBeSaved)
      throws CommandException {
    ConfigFile config = ConfigFile.read(console);
    String name = config.selectedName(options.context(), console);
    Context stored = config.getOrNew(name.isEmpty() ? DEFAULT_CONTEXT : name);
    boolean hasContextFlag = !options.context().isEmpty();
    Context context = stored;
    if (!parsed.has(ADDRESSES.flag()) && !(hasContextFlag && stored.has(ADDRESSES)))
      context = withVariable(context, ADDRESSES, "SPIKE_ADDR", console);
    boolean hasCaVariable = !console.variable(ActiveContext.CA_BUNDLE).isEmpty()
        || !console.variable(ActiveContext.SERVER_CA).isEmpty();
    // A login context without a CA has chosen the system's trust store.
    boolean keepsCa = hasContextFlag && (stored.has(CA_BUNDLE) || stored.has(ISSUER));
    if (hasCaVariable && !parsed.has(CA_BUNDLE.flag()) && !parsed.has(SERVER_CA.flag()) && !keepsCa) {
      context = context.withInput(CA_BUNDLE, console.variable(ActiveContext.CA_BUNDLE), console).withInput(SERVER_CA,
          console.variable(ActiveContext.SERVER_CA), console);
    }
    context = context.withFlags(parsed, console);
    if (!context.has(ISSUER) || !context.has(ADDRESSES))
      throw CommandException.usage((stored.has(ADDRESSES) && !stored.has(ISSUER)
          ? "context '" + stored.name()
              + "' uses an SVID and needs no login; for a new context, specify --context NAME with"
          : willBeSaved ? "the first login needs" : "the login needs")
          + " --addr (or SPIKE_ADDR) and --issuer, and --ca-bundle (or SPIKE_CA_BUNDLE) if the token listener presents an SVID.");
    if (!stored.has(ADDRESSES) || !willBeSaved)
      return context.validated();
    boolean sameCluster = stored.hasAddresses(context.addresses());
    if (!hasContextFlag && !(sameCluster && stored.has(ISSUER)))
      throw CommandException.usage("context '" + stored.name() + "' "
          + (sameCluster ? "uses an SVID" : "is for " + stored.get(ADDRESSES))
          + "; specify --context NAME to create another context or to change this one.");
    // Naming some of the context's nodes does not remove the others.
    return (sameCluster ? context.with(ADDRESSES, stored.get(ADDRESSES)) : context).validated();
  }

  private static Context withVariable(Context context, Setting setting, String variable, Console console)
      throws CommandException {
    String value = console.variable(variable);
    return value.isEmpty() ? context : context.withInput(setting, value, console);
  }

  static LoginAnswer login(Context context, ParsedArguments parsed, CallOptions options, Console console)
      throws CommandException {
    try (SpikeClient client = TokenConnection.of(ActiveContext.overridingEnvironment(context, console), List.of())
        .open("")
        .with(options)) {
      return CredentialFlags.isPresent(parsed)
          ? CredentialFlags.logIn(client, context, parsed, console)
          : signIn(client, context, parsed, console);
    } catch (SpikeException e) {
      throw errorOf(e);
    }
  }

  public static CommandException errorOf(SpikeException failedLogin) {
    return failedLogin.kind() == SpikeException.Kind.DENIED
        ? new CommandException(ExitCode.DENIED, "Login rejected: " + failedLogin.getMessage() + ".")
        : CallErrors.of(failedLogin, false);
  }

  private static LoginAnswer exchange(SpikeClient client, Context context, String jwt) {
    return client.login(new LoginRequest(context.get(TENANT), context.get(ISSUER), context.get(ROLE), jwt));
  }

  private static LoginAnswer signIn(SpikeClient client, Context context, ParsedArguments parsed, Console console)
      throws CommandException {
    LoginOptionsAnswer settings = client.call(AuthEndpoints.LOGIN_OPTIONS,
        new IssuerRequest(context.get(TENANT), context.get(ISSUER), true));
    try (OidcProvider provider = OidcProvider.discover(settings, console)) {
      if (parsed.has(DEVICE))
        return exchange(client, context, DeviceFlow.idToken(provider, console, Thread::sleep));
      int port = parsed.number(CALLBACK_PORT);
      if (!provider.isConfidential())
        return exchange(client, context, BrowserFlow.idToken(provider, port, !parsed.has(NO_BROWSER), console));
      BrowserFlow.Authorization granted = BrowserFlow.authorize(provider, port, !parsed.has(NO_BROWSER), console);
      return client.call(AuthEndpoints.CODE_LOGIN,
          new CodeLoginRequest(context.get(TENANT), context.get(ISSUER), context.get(ROLE),
              granted.code(), granted.verifier(), granted.iss(), granted.redirectUri().getPath(),
              granted.redirectUri().getPort()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "The login was interrupted.");
    }
  }
}
