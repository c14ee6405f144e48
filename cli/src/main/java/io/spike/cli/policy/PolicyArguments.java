package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.List;

/** The flags that define a policy, and client-side validation. */
final class PolicyArguments {

  static final String NAME = "--name";
  static final String SPIFFE_ID_PATTERN = "--spiffe-id-pattern";
  static final String GROUP = "--group";
  static final String PATH_PATTERN = "--path-pattern";
  static final String EXCLUDE_PATTERN = "--exclude-pattern";
  static final String PERMISSIONS = "--permissions";

  private static final String TENANT = "--tenant";
  private static final List<String> ALL_FLAGS = List.of(NAME, SPIFFE_ID_PATTERN, PATH_PATTERN, PERMISSIONS);

  private PolicyArguments() {}

  static Command addTo(Command command) {
    return command.with(Flag.value("NAME", "policy name", NAME))
        .with(Flag.value("RE", "RE2 pattern for the caller's SPIFFE ID, such as ^spiffe://example\\.org/shop/.*$",
            SPIFFE_ID_PATTERN).withAlias("--spiffeid-pattern"))
        .with(Flag.value("ISSUER:NAME", "grant to this group, in place of " + SPIFFE_ID_PATTERN, GROUP))
        .with(Flag.value("RE", "RE2 pattern for paths, such as ^tenants/acme/.*$", PATH_PATTERN))
        .with(Flag.value("RE", "RE2 pattern for paths that this policy does not grant; repeatable", EXCLUDE_PATTERN)
            .repeatable())
        .with(Flag
            .value("LIST", "comma-separated permissions: read, write, list, put (write without delete), "
                + "metadata (read without values), get (read only values), delete (soft-delete only), undelete, "
                + "execute (encrypt and decrypt with 'spike cipher'), super (all permissions)",
                PERMISSIONS)
            .commaSeparated());
  }

  /** Whether any of the flags was given. */
  static boolean hasAny(ParsedArguments parsed) {
    return parsed.has(GROUP) || parsed.has(EXCLUDE_PATTERN) || ALL_FLAGS.stream().anyMatch(parsed::has);
  }

  /** The SPIFFE ID pattern or the group that the flags give. */
  static String grantee(ParsedArguments parsed, String fallback) throws CommandException {
    parsed.rejectTogether(GROUP, SPIFFE_ID_PATTERN);
    return parsed.has(GROUP)
        ? PolicyFields.GROUP_PREFIX + parsed.value(GROUP, "")
        : parsed.value(SPIFFE_ID_PATTERN, fallback);
  }

  /** The policy that the flags describe; throws with Go SPIKE's message if one is missing. */
  static PutPolicyRequest policy(ParsedArguments parsed) throws CommandException {
    List<String> missing = ALL_FLAGS.stream()
        .filter(flag -> !parsed.has(flag) && !(flag.equals(SPIFFE_ID_PATTERN) && parsed.has(GROUP)))
        .map(flag -> flag + " is missing")
        .toList();
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.USAGE, "All flags are required.", missing);
    return PolicyFields.validatePolicy(parsed.value(NAME, ""), grantee(parsed, ""), parsed.value(PATH_PATTERN, ""),
        List.of(parsed.value(PERMISSIONS, "").split(",", -1)), parsed.values(EXCLUDE_PATTERN), "");
  }

  /** The one name given, as an argument or by {@code --name}. */
  static String name(ParsedArguments parsed) throws CommandException {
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

  static Command addTenant(Command command) {
    return command
        .with(Flag.value("TENANT", "the tenant that owns the policy; fails unless you belong to that tenant", TENANT));
  }

  /** Nexus looks a name up in the caller's own tenant, which can have another policy of the same name. */
  static void requireTenant(ParsedArguments parsed, SpikeClient client) throws CommandException {
    String tenant = parsed.value(TENANT, "");
    if (parsed.has(TENANT)
        && client.whoAmI().roles().stream().noneMatch(role -> (role + "/").startsWith("scope tenants/" + tenant + "/")))
      throw new CommandException(ExitCode.DENIED,
          "Your identity does not manage this tenant's policies. Run the command as a pilot of tenant " + tenant + ".");
  }
}
