package io.spike.cli.context;

import io.spike.api.LoginAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import io.spike.identity.WorkloadApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The context (named connection settings, as in kubectl) that a command uses. It is applied by turning its settings
 * into the equivalent environment variables. In order of precedence: {@code --addr}, the context named by
 * {@code --context}, the environment, the context named by {@code SPIKE_CONTEXT}, the current context. Two cases are
 * refused, because the user could mean either cluster: the current context beside a running development cluster, and
 * {@code SPIKE_CONTEXT} beside another cluster's address in the environment.
 *
 * @param context null if no context applies
 * @param console has the resulting environment, which is not for child processes
 * @param overriddenBy the variables that take precedence over the context's address or credential
 */
public record ActiveContext(@Nullable Context context, Console console, List<String> overriddenBy) {

  public static final String CONTEXT_VARIABLE = "SPIKE_CONTEXT";
  public static final String TOKEN = "SPIKE_TOKEN";
  public static final String CA_BUNDLE = "SPIKE_CA_BUNDLE";
  public static final String SERVER_CA = "SPIKE_SERVER_CA";

  private static final String ADDR = "SPIKE_ADDR";
  private static final List<String> ADDRESSES = List.of(ADDR, "SPIKE_NEXUS_API_URL");
  private static final List<String> AUTHORITIES = List.of(CA_BUNDLE, SERVER_CA);
  private static final List<String> CREDENTIALS = List.of(TOKEN, WorkloadApi.ENDPOINT_VARIABLE, SvidConfig.CERT_FILE,
      SvidConfig.KEY_FILE, SvidConfig.BUNDLE_FILE);

  /** The context that applies to a command line. */
  public static ActiveContext of(ParsedArguments parsed, Console console) throws CommandException {
    return of(console, parsed.value(GlobalOptions.CONTEXT, ""), parsed.values(GlobalOptions.ADDR));
  }

  /**
   * Finds the context of a command. The configuration file is not read if flags and variables give all that is needed.
   *
   * @param contextFlag the value of {@code --context}; empty if not given
   * @param addresses the values of {@code --addr}
   */
  public static ActiveContext of(Console console, String contextFlag, List<String> addresses) throws CommandException {
    if (!contextFlag.isEmpty())
      return overridingEnvironment(ConfigFile.read(console).require(contextFlag).validated(), console);
    if (addresses.isEmpty())
      requireOneCluster(console);
    boolean hasCredential = !definedVariables(console, CREDENTIALS).isEmpty();
    boolean needsBundle = !console.variable(TOKEN).isEmpty() && definedVariables(console, AUTHORITIES).isEmpty();
    if (hasCredential && !needsBundle && !(addresses.isEmpty() && definedVariables(console, ADDRESSES).isEmpty()))
      return new ActiveContext(null, console, List.of());
    ConfigFile config = ConfigFile.read(console);
    String name = config.selectedName("", console);
    if (name.isEmpty())
      return new ActiveContext(null, console, List.of());
    if (console.variable(CONTEXT_VARIABLE).isEmpty() && !hasCredential && isNearDevelopmentCluster(console))
      throw CommandException.usage("both the current context '" + name + "' and a running development cluster apply "
          + "in this directory; pass --context " + name + ", or select the development cluster with: "
          + "eval \"$(spike dev env)\"");
    return applyAsDefaults(config.require(name).validated(), console);
  }

  private static void requireOneCluster(Console console) throws CommandException {
    String name = console.variable(CONTEXT_VARIABLE);
    List<String> variables = definedVariables(console, ADDRESSES);
    if (name.isEmpty() || variables.isEmpty())
      return;
    String address = variables.getFirst();
    if (ConfigFile.read(console).require(name)
        .hasAddresses(Stream.of(console.variable(address).split(",", -1)).map(String::strip).toList()))
      return;
    variables.addAll(definedVariables(console, CREDENTIALS));
    variables.addAll(definedVariables(console, AUTHORITIES));
    throw CommandException.usage(CONTEXT_VARIABLE + " selects the context '" + name + "', but " + address
        + " has an address that is not in it. To use the context, pass --context " + name + " or unset "
        + String.join(", ", variables) + "; to use the address, unset " + CONTEXT_VARIABLE + ".");
  }

  /** Applies {@code context} in place of the environment's address, credential and trust settings. */
  public static ActiveContext overridingEnvironment(Context context, Console console) {
    Map<String, String> environment = new HashMap<>(console.environment());
    selectInEnvironment(context, environment);
    return applyAsDefaults(context, console.withEnvironment(environment));
  }

  /** Changes an environment so that commands in it use {@code context}, as they would with {@code --context}. */
  public static void selectInEnvironment(Context context, Map<String, String> environment) {
    environment.keySet().removeAll(ADDRESSES);
    environment.keySet().removeAll(CREDENTIALS);
    environment.keySet().removeAll(AUTHORITIES);
    environment.remove(SvidConfig.FEDERATED_BUNDLES);
    if (context.has(Setting.TRUST_ROOT))
      environment.keySet().removeIf(name -> name.startsWith(Roles.TRUST_ROOT) || name.equals(Roles.TRUST_DOMAIN));
    environment.put(CONTEXT_VARIABLE, context.name());
  }

  private static ActiveContext applyAsDefaults(Context context, Console console) {
    Map<String, String> environment = new HashMap<>(console.environment());
    List<String> overriddenBy = definedVariables(console, ADDRESSES);
    if (overriddenBy.isEmpty())
      environment.put(ADDR, context.get(Setting.ADDRESSES));
    List<String> credentials = definedVariables(console, CREDENTIALS);
    overriddenBy.addAll(credentials);
    if (credentials.isEmpty()) {
      putIfUnset(environment, WorkloadApi.ENDPOINT_VARIABLE, context.get(Setting.SOCKET));
      putIfUnset(environment, SvidConfig.CERT_FILE, context.get(Setting.SVID_CERT));
      putIfUnset(environment, SvidConfig.KEY_FILE, context.get(Setting.SVID_KEY));
      putIfUnset(environment, SvidConfig.BUNDLE_FILE,
          context.has(Setting.SVID_CERT) ? context.get(Setting.CA_BUNDLE) : "");
    }
    if (definedVariables(console, AUTHORITIES).isEmpty()) {
      putIfUnset(environment, CA_BUNDLE, context.get(Setting.CA_BUNDLE));
      putIfUnset(environment, SERVER_CA, context.get(Setting.SERVER_CA));
    }
    setDefaultTrustRoots(environment, context.get(Setting.TRUST_ROOT));
    return new ActiveContext(context, console.withEnvironment(environment), overriddenBy);
  }

  /** Sets each trust root variable that is not set yet. */
  public static void setDefaultTrustRoots(Map<String, String> environment, String root) {
    putIfUnset(environment, Roles.TRUST_ROOT, root);
    for (Role role : Role.values()) {
      putIfUnset(environment, role.variable(), root);
    }
  }

  private static void putIfUnset(Map<String, String> environment, String name, String value) {
    if (!value.isEmpty() && environment.getOrDefault(name, "").isBlank())
      environment.put(name, value);
  }

  private static List<String> definedVariables(Console console, List<String> names) {
    List<String> set = new ArrayList<>();
    for (String name : names) {
      if (!console.variable(name).isEmpty())
        set.add(name);
    }
    return set;
  }

  private static boolean isNearDevelopmentCluster(Console console) throws CommandException {
    try {
      return DevFile.find(console.directory()).isPresent();
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  /** Whether the command authenticates with {@code SPIKE_TOKEN} or a stored token, as opposed to an SVID. */
  public boolean usesToken() {
    return !console.variable(TOKEN).isEmpty() || (context != null && definedVariables(console, CREDENTIALS).isEmpty());
  }

  /** The token for a request to {@code addresses}, if {@link #usesToken}. Nexus decides whether it has expired. */
  public String token(List<String> addresses) throws CommandException {
    if (context == null || !console.variable(TOKEN).isEmpty())
      return console.variable(TOKEN);
    if (!context.hasAddresses(addresses))
      throw CommandException.usage("the token of context '" + context.name() + "' is sent only to "
          + context.get(Setting.ADDRESSES) + "; remove --addr and unset " + String.join(" and ", ADDRESSES)
          + ", or select another context with --context.");
    LoginAnswer login = ConfigFile.read(console).tokens().get(context);
    if (login == null)
      throw new CommandException(ExitCode.DENIED,
          "Not logged in to context '" + context.name() + "'; run 'spike login --context " + context.name() + "'.");
    return login.token();
  }

  /** Tells the user if commands without {@code --context} would not use {@code context} here. */
  public static void warnIfUnused(Context context, Console console) throws CommandException {
    boolean isSelected = context.name().equals(ConfigFile.read(console).selectedName("", console));
    List<String> variables = definedVariables(console, ADDRESSES);
    variables.addAll(definedVariables(console, CREDENTIALS));
    if (!isSelected && !console.variable(CONTEXT_VARIABLE).isEmpty())
      variables.add(CONTEXT_VARIABLE);
    String advice = "pass --context " + context.name();
    if (!variables.isEmpty()) {
      console.notice("the environment takes precedence over context '" + context.name() + "'; unset "
          + String.join(", ", variables) + ", or " + advice);
    } else if (!isSelected) {
      console.notice("to use this context, run 'spike context use " + context.name() + "' or " + advice);
    }
  }
}
