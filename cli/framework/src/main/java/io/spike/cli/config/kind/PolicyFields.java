package io.spike.cli.config.kind;

import io.spike.api.PutPolicyRequest;
import io.spike.api.TimeLimit;
import io.spike.api.access.PolicyMarker;
import io.spike.api.secret.Validation;
import io.spike.cli.command.TimeLimitText;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and validates the fields of a policy, for every command that takes one. */
public final class PolicyFields {

  /** Marks a group in the field for the SPIFFE ID pattern. */
  public static final String GROUP_PREFIX = "group:";

  private static final List<String> VALID_PERMISSIONS = List.of("read", "write", "list", "execute", "super", "put",
      "metadata", "get", "delete", "undelete");

  /** By lowercase spelling: Go SPIKE prints lowercase names in YAML, and misspells one in JSON. */
  private static final Map<String, String> FIELDS = Map.of("name", "name", "spiffeidpattern", "spiffeidPattern",
      "spiffiedpattern", "spiffeidPattern", "pathpattern", "pathPattern", "permissions", "permissions", "group",
      "group", "excludepatterns", "excludePatterns", "until", TimeLimitText.UNTIL, "ondemand", TimeLimitText.ON_DEMAND,
      "reason", TimeLimitText.REASON);
  /** Server-set or descriptive fields, which do not affect what a policy allows. */
  private static final Set<String> IGNORED_FIELDS = Set.of("id", "createdat", "updatedat", "version", "idregex",
      "pathregex", "description");

  private PolicyFields() {}

  /** Builds a policy from these fields; errors name {@code file} and the field. */
  public static PutPolicyRequest parsePolicy(String file, Map<?, ?> given) throws CommandException {
    Map<String, @Nullable Object> fields = new HashMap<>();
    for (Map.Entry<?, ?> entry : given.entrySet()) {
      String spelling = String.valueOf(entry.getKey()).toLowerCase(Locale.ROOT);
      if (IGNORED_FIELDS.contains(spelling))
        continue;
      if (spelling.equals("timelimit")) {
        fields.putAll(TimeLimitText.of(parseJsonLimit(file, entry.getValue())).toFields());
        continue;
      }
      String field = FIELDS.get(spelling);
      if (field == null)
        throw CommandException.usage(file + ": unknown field '" + entry.getKey()
            + "'; a policy has name, spiffeidPattern, pathPattern and permissions. It can also have excludePatterns, until and reason.");
      if (fields.put(field, entry.getValue()) != null)
        throw CommandException.usage(file + ": " + field + " is given twice, in different spellings; keep only one.");
    }
    TimeLimitText limitText = new TimeLimitText(optionalText(file, fields, TimeLimitText.UNTIL),
        optionalText(file, fields, TimeLimitText.ON_DEMAND), optionalText(file, fields, TimeLimitText.REASON));
    TimeLimit limit;
    try {
      limit = limitText.parse();
    } catch (CommandException e) {
      throw CommandException.usage(file + ": " + e.getMessage());
    }
    return validatePolicy(text(file, fields, "name"), grantee(file, fields), text(file, fields, "pathPattern"),
        PolicyMarker.TIME_LIMIT.removeFrom(permissions(file, fields), limit != null), exclusions(file, fields),
        file + ": ").withTimeLimit(limit, limitText.saysPermanent());
  }

  /** The form that {@code spike policy get -f json} prints. */
  private static TimeLimit parseJsonLimit(String file, @Nullable Object value) throws CommandException {
    if (value instanceof Map<?, ?> fields)
      return new Values(fields).toMessage(TimeLimit.class);
    throw CommandException.usage(file + ": timeLimit must be a map; write 'until: DATE' instead.");
  }

  private static String optionalText(String file, Map<?, ?> fields, String field) throws CommandException {
    return fields.containsKey(field) ? text(file, fields, field) : "";
  }

  private static String grantee(String file, Map<?, ?> fields) throws CommandException {
    if (!fields.containsKey("group"))
      return text(file, fields, "spiffeidPattern");
    if (fields.containsKey("spiffeidPattern"))
      throw CommandException.usage(file + ": a policy has either group or spiffeidPattern; write one policy for each.");
    return GROUP_PREFIX + text(file, fields, "group");
  }

  private static String text(String file, Map<?, ?> fields, String field) throws CommandException {
    if (fields.get(field) instanceof String text && !text.isEmpty())
      return text;
    throw CommandException.usage(file + ": " + field + " must be a non-empty string.");
  }

  private static List<String> permissions(String file, Map<?, ?> fields) throws CommandException {
    if (fields.get("permissions") instanceof List<?> list && !list.isEmpty()) {
      List<String> words = new ArrayList<>();
      list.forEach(word -> words.add(String.valueOf(word)));
      return words;
    }
    throw CommandException.usage(file + ": permissions must be a non-empty list.");
  }

  private static List<String> exclusions(String file, Map<?, ?> fields) throws CommandException {
    if (!fields.containsKey("excludePatterns"))
      return List.of();
    if (fields.get("excludePatterns") instanceof List<?> list && list.stream().allMatch(String.class::isInstance))
      return list.stream().map(String.class::cast).toList();
    throw CommandException.usage(file + ": excludePatterns must be a list of strings.");
  }

  /**
   * Validates a policy's fields locally.
   *
   * @param errorPrefix an error prefix naming the source, ending in a colon; empty for the command line
   */
  public static PutPolicyRequest validatePolicy(String name, String spiffeIdPattern, String pathPattern,
      List<String> markedPermissions, List<String> excludePatterns, String errorPrefix) throws CommandException {
    List<String> permissions = PolicyMarker.EXCLUSIONS.removeFrom(markedPermissions, !excludePatterns.isEmpty());
    List<String> distinctPermissions = new ArrayList<>();
    for (String permission : permissions) {
      String word = requirePermission(permission.strip(), errorPrefix);
      if (!distinctPermissions.contains(word))
        distinctPermissions.add(word);
    }
    requireValid(Validation.policyName(name), errorPrefix);
    requireValid(Validation.spiffeIdPattern(spiffeIdPattern), errorPrefix);
    requireValid(Validation.pathPattern(pathPattern), errorPrefix);
    requireValid(Validation.excludePatterns(excludePatterns), errorPrefix);
    return new PutPolicyRequest(name, spiffeIdPattern, pathPattern, distinctPermissions, OptionalLong.empty(),
        excludePatterns.stream().distinct().toList());
  }

  /** Returns the word; throws with Go SPIKE's message if it is not a permission. */
  public static String requirePermission(String word, String errorPrefix) throws CommandException {
    if (!VALID_PERMISSIONS.contains(word)) {
      throw CommandException.usage(errorPrefix + "[access_invalid_permission] invalid permission: '" + word
          + "'. valid permissions: '" + String.join(", ", VALID_PERMISSIONS) + "'");
    }
    return word;
  }

  private static void requireValid(@Nullable String error, String errorPrefix) throws CommandException {
    if (error != null)
      throw CommandException.usage(errorPrefix + error + ".");
  }
}
