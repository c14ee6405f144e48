package io.spike.api.config;

import io.spike.api.platform.Utf8Text;
import io.spike.api.text.GoDuration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server's raw configuration values. In order of precedence: flags, environment, file, defaults. Immutable.
 *
 * <p>A flag is {@code --name value} or {@code --name=value}. {@code --config FILE} names the file, whose lines are
 * {@code VARIABLE=value}; blank lines and lines that begin with {@code #} are skipped. Unknown flags, unknown names in
 * the file and unknown variables with the server's prefix are rejected. Kubernetes Service variables and the rest of
 * the environment are ignored.
 */
public final class Sources {

  private static final String FILE_FLAG = "--config";
  private static final Pattern SERVICE_LINK = Pattern
      .compile(".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");
  private static final Pattern SERVICE_URL = Pattern.compile("(tcp|udp|sctp)://.+");

  /**
   * The settings that a server recognizes.
   *
   * @param options all its settings
   * @param prefix the prefix of its variables
   * @param foreign prefixes of variables that share that prefix but belong to other programs
   */
  public record Known(List<? extends Option> options, String prefix, List<String> foreign) {

    public Known {
      options = List.copyOf(options);
      foreign = List.copyOf(foreign);
    }

    private boolean isFlag(String name) {
      return options.stream().anyMatch(option -> option.flag().equals(name));
    }

    private boolean isVariable(String name) {
      return options.stream().anyMatch(option -> option.variable().equals(name));
    }

    private void rejectUnknown(Map<String, String> environment) throws ConfigException {
      for (Map.Entry<String, String> variable : environment.entrySet()) {
        String name = variable.getKey();
        if (name.startsWith(prefix) && !isVariable(name) && foreign.stream().noneMatch(name::startsWith)
            && !ForeignVariables.contains(name) && !isServiceLink(name, variable.getValue())) {
          throw new ConfigException("unknown variable '" + name + "'");
        }
      }
    }
  }

  private final Map<String, String> values;
  private final Map<String, String> flags;

  private Sources(Map<String, String> values, Map<String, String> flags) {
    this.values = values;
    this.flags = flags;
  }

  /**
   * Collects the values.
   *
   * @param arguments the command line
   * @param environment as from {@link System#getenv()}
   * @throws ConfigException naming what is unknown or incomplete
   */
  public static Sources of(Known known, List<String> arguments, Map<String, String> environment)
      throws ConfigException {
    known.rejectUnknown(environment);
    Map<String, String> flags = parseFlags(known, arguments);
    String file = flags.get(FILE_FLAG);
    Map<String, String> lines = file == null ? Map.of() : parseFile(known, file);
    Map<String, String> values = new HashMap<>();
    for (Option option : known.options) {
      String variable = environment.get(option.variable());
      // A Service named spike-nexus-vault sets SPIKE_NEXUS_VAULT_PORT.
      if (variable != null && isServiceLink(option.variable(), variable)) {
        variable = null;
      }
      String value = firstNonBlank(flags.get(option.flag()), variable, lines.get(option.variable()), option.fallback());
      if (value != null) {
        values.put(option.variable(), value);
      }
    }
    return new Sources(values, flags);
  }

  /** Whether Kubernetes injected this variable for a Service, whose name may share a server's prefix. */
  public static boolean isServiceLink(String name, String value) {
    return SERVICE_LINK.matcher(name).matches() || (name.endsWith("_PORT") && SERVICE_URL.matcher(value).matches());
  }

  private static @Nullable String firstNonBlank(@Nullable String... candidates) {
    for (String candidate : candidates) {
      if (candidate != null && !candidate.isBlank()) {
        return candidate.strip();
      }
    }
    return null;
  }

  /** Null where nothing is given and there is no default. */
  public @Nullable String get(Option option) {
    return values.get(option.variable());
  }

  /** The value; throws if there is none. */
  public String required(Option option) throws ConfigException {
    String value = get(option);
    if (value == null) {
      throw new ConfigException(option.variable() + " (or " + option.flag() + ") must be set");
    }
    return value;
  }

  /** The name for error messages: the flag if it was given as one, otherwise the variable. */
  public String nameOf(Option option) {
    return flags.getOrDefault(option.flag(), "").isBlank() ? option.variable() : option.flag();
  }

  /** Parses true or false, ignoring case; rejects anything else. */
  public boolean isTrue(Option option) throws ConfigException {
    return switch (required(option).toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new ConfigException(nameOf(option) + " is '" + required(option) + "', not true or false");
    };
  }

  /** A duration in Go's syntax. */
  public Duration duration(Option option) throws ConfigException {
    return duration(option, Duration.ofDays(1));
  }

  /** A duration of at most {@code max}, a whole number of hours. */
  public Duration duration(Option option, Duration max) throws ConfigException {
    try {
      return GoDuration.parse(required(option), max);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(nameOf(option) + ": " + e.getMessage());
    }
  }

  /** A log level, in upper case. */
  public String logLevel(Option option) throws ConfigException {
    return oneOf(option, List.of("DEBUG", "INFO", "WARN", "ERROR"));
  }

  /** The matching element of {@code choices}, ignoring case. */
  public String oneOf(Option option, List<String> choices) throws ConfigException {
    String given = required(option);
    return choices.stream().filter(given::equalsIgnoreCase).findFirst()
        .orElseThrow(() -> new ConfigException(nameOf(option) + " is '" + given + "', not "
            + String.join(", ", choices.subList(0, choices.size() - 1)) + " or " + choices.getLast()));
  }

  /** All values by variable, for readers of an environment; a copy. */
  public Map<String, String> byVariable() {
    return Map.copyOf(values);
  }

  private static Map<String, String> parseFlags(Known known, List<String> arguments) throws ConfigException {
    Map<String, String> given = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      int equals = argument.indexOf('=');
      String flag = equals < 0 ? argument : argument.substring(0, equals);
      if (!flag.equals(FILE_FLAG) && !known.isFlag(flag)) {
        throw new ConfigException("unknown flag '" + flag + "'");
      }
      if (equals < 0 && i + 1 == arguments.size()) {
        throw new ConfigException("flag " + flag + " requires a value");
      }
      String value = equals < 0 ? arguments.get(++i) : argument.substring(equals + 1);
      if (given.put(flag, value) != null) {
        throw new ConfigException("flag " + flag + " is given more than once");
      }
    }
    return given;
  }

  private static Map<String, String> parseFile(Known known, String file) throws ConfigException {
    List<String> lines;
    try {
      lines = Utf8Text.read(Path.of(file)).lines().toList();
    } catch (Utf8Text.NotUtf8Exception e) {
      throw new ConfigException(file + ", " + e.getMessage());
    } catch (IOException e) {
      throw new ConfigException("cannot read " + FILE_FLAG + " file " + file + ": " + e, e);
    }
    Map<String, String> values = new HashMap<>();
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int equals = line.indexOf('=');
      if (equals < 0) {
        throw new ConfigException(file + ", line " + number + ": expected VARIABLE=value");
      }
      String name = line.substring(0, equals).strip();
      if (!known.isVariable(name)) {
        throw new ConfigException(file + ", line " + number + ": unknown variable '" + name + "'");
      }
      values.put(name, line.substring(equals + 1).strip());
    }
    return values;
  }
}
