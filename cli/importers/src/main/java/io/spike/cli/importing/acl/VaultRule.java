package io.spike.cli.importing.acl;

import io.spike.cli.importing.acl.VaultPolicyParser.Array;
import io.spike.cli.importing.acl.VaultPolicyParser.Block;
import io.spike.cli.importing.acl.VaultPolicyParser.Field;
import io.spike.cli.importing.acl.VaultPolicyParser.Text;
import io.spike.cli.importing.acl.VaultPolicyParser.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One path rule of a Vault ACL policy, as written.
 *
 * @param policy the name of its policy
 * @param isConditional whether it also restricts requests, for example by their parameters
 */
public record VaultRule(String policy, String path, Set<String> capabilities, boolean isConditional) {
  /** In place of a template's value that cannot be known in advance. */
  public static final String UNKNOWN = "{{?}}";

  /** The capability that overrides all others. */
  static final String DENY = "deny";

  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{(?!\\?)\\s*(.*?)\\s*}}");
  private static final Map<String, Set<String>> LEGACY_CAPABILITIES = Map.of(DENY, Set.of(DENY), "read",
      Set.of("read", "list"), "write", Set.of("create", "read", "update", "delete", "list"), "sudo",
      Set.of("create", "read", "update", "delete", "list", "sudo"));

  /** Stands for a policy that may grant or deny anything. */
  public static VaultRule unreadable(String policy) {
    return new VaultRule(policy, UNKNOWN, Set.of("create", "read", "update", "patch", "delete", "list"), true);
  }

  /** Parses an HCL or JSON policy. Unparsable text yields one {@link #unreadable} rule. */
  public static List<VaultRule> parse(String policy, String text) {
    try {
      List<VaultRule> rules = new ArrayList<>();
      for (Field field : VaultPolicyParser.parse(text)) {
        if (field.key().equals("path")) {
          fields(field.value()).forEach(path -> rules.add(of(policy, path.key(), fields(path.value()))));
        } else if (!field.key().equals("name")) {
          throw new IllegalArgumentException("not a path");
        }
      }
      return rules;
    } catch (IllegalArgumentException _) {
      return List.of(unreadable(policy));
    }
  }

  private static VaultRule of(String policy, String rawPath, List<Field> fields) {
    Set<String> capabilities = new HashSet<>();
    boolean conditional = false;
    for (Field field : fields) {
      switch (field.key().toLowerCase(Locale.ROOT)) {
        case "capabilities" -> capabilities.addAll(texts(field.value()));
        case "policy" ->
          texts(field.value())
              .forEach(name -> capabilities.addAll(LEGACY_CAPABILITIES.getOrDefault(name, Set.of(DENY))));
        case "comment", "subscribe_event_types" -> {
          // Neither affects a request for a secret.
        }
        default -> conditional = true;
      }
    }
    // Vault strips one leading slash.
    return new VaultRule(policy, rawPath.replaceFirst("^/", ""), capabilities, conditional);
  }

  /** In JSON a block may be written as an array of blocks. */
  private static List<Field> fields(Value value) {
    return switch (value) {
      case Block block -> block.fields();
      case Array array -> array.elements().stream().flatMap(each -> fields(each).stream()).toList();
      case Text _ -> throw new IllegalArgumentException("not a block");
    };
  }

  private static List<String> texts(Value value) {
    return switch (value) {
      case Text text -> List.of(text.text());
      case Array array -> array.elements().stream().flatMap(each -> texts(each).stream()).toList();
      case Block _ -> throw new IllegalArgumentException("not a list of strings");
    };
  }

  public VaultRule asConditional() {
    return new VaultRule(policy, path, capabilities, true);
  }

  public List<String> templates() {
    return TEMPLATE.matcher(path).results().map(template -> template.group(1)).toList();
  }

  /**
   * Fills in the templates. As in Vault, a rule with a template that has no value does not apply.
   *
   * @param values gives text, which may contain {@code {{variable}}} and {@link #UNKNOWN}
   */
  public Optional<AclRule> resolve(Function<String, Optional<String>> values) {
    if (templates().stream().map(values).anyMatch(Optional::isEmpty))
      return Optional.empty();
    return Optional.of(AclRule.of(this,
        TEMPLATE.matcher(path)
            .replaceAll(template -> Matcher.quoteReplacement(values.apply(template.group(1)).orElseThrow()))));
  }

  /** All that it can match, whatever its templates yield. */
  public PathGlob reach() {
    return resolve(_ -> Optional.of(UNKNOWN)).orElseThrow().glob();
  }

  public boolean isGranting() {
    return !capabilities.isEmpty() && !capabilities.contains(DENY);
  }

  @Override
  public String toString() {
    return String.join(", ", new TreeSet<>(capabilities)) + " on '" + path + "'";
  }
}
