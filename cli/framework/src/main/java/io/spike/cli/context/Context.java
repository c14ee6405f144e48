package io.spike.cli.context;

import static io.spike.cli.context.Setting.ADDRESSES;
import static io.spike.cli.context.Setting.CA_BUNDLE;
import static io.spike.cli.context.Setting.ISSUER;
import static io.spike.cli.context.Setting.ROLE;
import static io.spike.cli.context.Setting.SERVER_CA;
import static io.spike.cli.context.Setting.SOCKET;
import static io.spike.cli.context.Setting.SVID_CERT;
import static io.spike.cli.context.Setting.SVID_KEY;
import static io.spike.cli.context.Setting.TENANT;
import static io.spike.cli.context.Setting.TRUST_ROOT;

import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.client.ClientSettings;
import io.spike.identity.Roles;
import io.spike.identity.TrustRoot;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Named connection settings, as in kubectl: a cluster and a way to authenticate to it: a login, a Workload API socket
 * or SVID files.
 *
 * @param settings never empty strings; addresses are separated by commas, and files are absolute paths
 */
public record Context(String name, Map<Setting, String> settings) {

  private static final List<Setting> LOGIN_SETTINGS = List.of(ISSUER, TENANT, ROLE, SERVER_CA);
  private static final List<Setting> SVID_FILE_SETTINGS = List.of(SVID_CERT, SVID_KEY);

  public Context {
    settings = Map.copyOf(settings);
  }

  /** Returns a context without settings. */
  public static Context named(String name) throws CommandException {
    if (!isName(name))
      throw CommandException
          .usage("a context name must be 1 to 63 letters, digits, '.', '_' and '-', and begin with a letter or digit.");
    return new Context(name, Map.of());
  }

  static boolean isName(String name) {
    return name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
  }

  /** The setting's value; empty if it is not set. */
  public String get(Setting setting) {
    return settings.getOrDefault(setting, "");
  }

  public List<String> addresses() {
    return has(ADDRESSES) ? List.of(get(ADDRESSES).split(",", -1)) : List.of();
  }

  public boolean has(Setting setting) {
    return settings.containsKey(setting);
  }

  /** Whether all of {@code others} are addresses of this context. */
  public boolean hasAddresses(List<String> others) throws CommandException {
    return parse(addresses()).containsAll(parse(others));
  }

  /** Returns a copy with this setting, or without it if {@code value} is empty. */
  public Context with(Setting setting, String value) {
    Map<Setting, String> changed = new EnumMap<>(Setting.class);
    changed.putAll(settings);
    if (value.isEmpty()) {
      changed.remove(setting);
    } else {
      changed.put(setting, value);
    }
    return new Context(name, changed);
  }

  /** Like {@link #with(Setting, String)} for user input, which is validated and normalized. */
  public Context withInput(Setting setting, String value, Console console) throws CommandException {
    if (value.isEmpty())
      return with(setting, "");
    if (setting == ADDRESSES)
      return with(setting, parse(List.of(value.split(",", -1))).stream().map(URI::toString).distinct()
          .collect(Collectors.joining(",")));
    if (!setting.isFile())
      return with(setting, value);
    Path file = console.directory().resolve(value).toAbsolutePath().normalize();
    if (!Files.isRegularFile(file))
      throw CommandException.usage(setting.flag() + ": the file '" + value + "' does not exist.");
    return with(setting, file.toString());
  }

  /** Returns a copy with the settings given as flags. A new way to authenticate replaces the previous one. */
  public Context withFlags(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectTogether(SOCKET.flag(), CA_BUNDLE.flag());
    List<Setting> replaced = new ArrayList<>();
    if (parsed.has(ISSUER.flag()) || parsed.has(SOCKET.flag()))
      replaced.addAll(SVID_FILE_SETTINGS);
    if (parsed.has(SOCKET.flag()) || parsed.has(SVID_CERT.flag()))
      replaced.addAll(LOGIN_SETTINGS);
    if (parsed.has(ISSUER.flag()) || parsed.has(SVID_CERT.flag()))
      replaced.add(SOCKET);
    if (parsed.has(SOCKET.flag()) || !parsed.value(SERVER_CA.flag(), "").isEmpty())
      replaced.add(CA_BUNDLE);
    if (!parsed.value(CA_BUNDLE.flag(), "").isEmpty())
      replaced.add(SERVER_CA);
    Context changed = this;
    for (Setting setting : Setting.values()) {
      if (parsed.has(setting.flag())) {
        changed = changed.withInput(setting, String.join(",", parsed.values(setting.flag())), console);
      } else if (replaced.contains(setting)) {
        changed = changed.with(setting, "");
      }
    }
    return changed;
  }

  /** Returns this context, or throws if it is incomplete or contradictory. */
  public Context validated() throws CommandException {
    if (!has(ADDRESSES))
      throw invalid("has no address; specify " + ADDRESSES.flag());
    var _ = parse(addresses());
    if ((has(ISSUER) ? 1 : 0) + (has(SOCKET) ? 1 : 0) + (has(SVID_CERT) || has(SVID_KEY) ? 1 : 0) != 1)
      throw invalid("needs exactly one way to authenticate: --issuer, --socket, or --svid-cert with --svid-key");
    if (has(SVID_CERT) != has(SVID_KEY))
      throw invalid("needs both --svid-cert and --svid-key");
    if (!has(ISSUER) && (has(TENANT) || has(ROLE)))
      throw invalid("has no issuer, so it cannot have a tenant or role");
    if (has(SERVER_CA) && (has(CA_BUNDLE) || !has(ISSUER)))
      throw invalid("can have --server-ca only with --issuer, and without --ca-bundle");
    if (!has(ISSUER) && has(SOCKET) == has(CA_BUNDLE))
      throw invalid(has(SOCKET)
          ? "gets its CA bundle from the Workload API, so it cannot have --ca-bundle"
          : "has no CA bundle; specify " + CA_BUNDLE.flag());
    if (has(SOCKET) && !get(SOCKET).startsWith("unix:") && !get(SOCKET).startsWith("tcp:"))
      throw invalid("needs a socket such as unix:///run/spire/agent.sock");
    try {
      if (has(TRUST_ROOT)) {
        var _ = TrustRoot.parseList(TRUST_ROOT.flag(), get(TRUST_ROOT), Roles.DEFAULT_TRUST_ROOT);
      }
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
    return this;
  }

  private CommandException invalid(String problem) {
    return CommandException.usage("context '" + name + "' " + problem + ".");
  }

  private static List<URI> parse(List<String> addresses) throws CommandException {
    try {
      return ClientSettings.parse(addresses);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  /** Adds the settings to {@code fields}, in their stored form. */
  Fields addTo(Fields fields) {
    for (Setting setting : Setting.values()) {
      if (has(setting))
        fields.add(setting.field(), setting == ADDRESSES ? addresses() : get(setting));
    }
    return fields;
  }

  /** Reads the stored form; throws {@link IllegalArgumentException} if it is malformed. */
  static Context fromJson(String name, RawJson json) {
    Context context = new Context(name, Map.of());
    for (Map.Entry<String, RawJson> member : JsonFiles.members(json, "context '" + name + "'").entrySet()) {
      String field = member.getKey();
      Setting setting = Arrays.stream(Setting.values()).filter(each -> each.field().equals(field)).findFirst()
          .orElseThrow(() -> new IllegalArgumentException("context '" + name + "' has unknown field '" + field + "'"));
      RawJson value = member.getValue();
      context = context.with(setting, setting == ADDRESSES && value.isArray()
          ? value.elements().stream().map(each -> JsonFiles.string(each, field)).collect(Collectors.joining(","))
          : JsonFiles.string(value, field));
    }
    return context;
  }
}
