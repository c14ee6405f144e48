package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.api.Validation;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags that define a policy, and client-side validation. */
final class PolicyArguments {

  static final String NAME = "--name";
  static final String SPIFFE_ID_PATTERN = "--spiffeid-pattern";
  static final String PATH_PATTERN = "--path-pattern";
  static final String PERMISSIONS = "--permissions";

  private static final List<String> ALL = List.of(NAME, SPIFFE_ID_PATTERN, PATH_PATTERN, PERMISSIONS);
  private static final List<String> WORDS = List.of("read", "write", "list", "execute", "super", "put");

  private PolicyArguments() {}

  static Command addTo(Command command) {
    return command.with(Flag.value("NAME", "policy name", NAME))
        .with(Flag.value("RE", "RE2 pattern for the caller's SPIFFE ID, such as ^spiffe://example\\.org/shop/.*$",
            SPIFFE_ID_PATTERN))
        .with(Flag.value("RE", "RE2 pattern for paths, such as ^tenants/acme/.*$", PATH_PATTERN))
        .with(Flag
            .value("LIST", "comma-separated permissions: read, write, list, put (write without delete), "
                + "execute (encrypt and decrypt with 'spike cipher'), super (all permissions)",
                PERMISSIONS)
            .commaSeparated());
  }

  /** Whether any of the flags was given. */
  static boolean has(Parsed parsed) {
    return ALL.stream().anyMatch(parsed::has);
  }

  /** The policy that the flags describe; throws with SPIKE's message if one is missing. */
  static PutPolicyRequest policy(Parsed parsed) throws CommandException {
    List<String> missing = ALL.stream().filter(flag -> !parsed.has(flag)).map(flag -> flag + " is missing").toList();
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.USAGE, "All flags are required.", missing);
    return checked(parsed.value(NAME, ""), parsed.value(SPIFFE_ID_PATTERN, ""), parsed.value(PATH_PATTERN, ""),
        List.of(parsed.value(PERMISSIONS, "").split(",", -1)), "");
  }

  /**
   * Validates a policy's fields locally.
   *
   * @param errorPrefix an error prefix naming the source, ending in a colon; empty for the command line
   */
  static PutPolicyRequest checked(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      String errorPrefix) throws CommandException {
    List<String> words = new ArrayList<>();
    for (String permission : permissions) {
      String word = permission(permission.strip(), errorPrefix);
      if (!words.contains(word))
        words.add(word);
    }
    @Nullable
    String error = Stream
        .of(Fault.of(Validation.policyName(name)), Fault.of(Validation.spiffeIdPattern(spiffeIdPattern)),
            Fault.of(Validation.pathPattern(pathPattern)))
        .map(Fault::text).filter(text -> !text.isEmpty()).findFirst()
        .orElse(null);
    if (error != null)
      throw CommandException.usage(errorPrefix + error + ".");
    return new PutPolicyRequest(name, spiffeIdPattern, pathPattern, words, OptionalLong.empty());
  }

  /** Returns the word; throws with SPIKE's message if it is not a permission. */
  static String permission(String word, String errorPrefix) throws CommandException {
    if (!WORDS.contains(word)) {
      throw CommandException.usage(errorPrefix + "[access_invalid_permission] invalid permission: '" + word
          + "'. valid permissions: '" + String.join(", ", WORDS) + "'");
    }
    return word;
  }

  private record Fault(String text) {
    private static Fault of(@Nullable String text) {
      return new Fault(text == null ? "" : text);
    }
  }

  /** The one name given, as an argument or by {@code --name}. */
  static String name(Parsed parsed) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    String name = arguments.isEmpty() ? parsed.value(NAME, "") : arguments.getFirst();
    if (!parsed.value(NAME, name).equals(name))
      throw CommandException.usage("the argument and " + NAME + " specify different policies; use only one of them.");
    if (name.isEmpty())
      throw CommandException.usage("Invalid input provided: a policy name is required.");
    return name;
  }

  static Command addName(Command command) {
    return command.with(Flag.value("NAME", "policy name", NAME));
  }
}
