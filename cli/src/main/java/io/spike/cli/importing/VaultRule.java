package io.spike.cli.importing;

import io.spike.cli.importing.VaultPolicyParser.Array;
import io.spike.cli.importing.VaultPolicyParser.Block;
import io.spike.cli.importing.VaultPolicyParser.Field;
import io.spike.cli.importing.VaultPolicyParser.Text;
import io.spike.cli.importing.VaultPolicyParser.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One path rule of a Vault ACL policy. Pure.
 *
 * @param path a path or prefix
 * @param isPrefix whether it is a prefix
 * @param inexact whether it has wildcards or conditions; such a rule can restrict access but never grants it
 */
record VaultRule(String path, boolean isPrefix, boolean inexact, Set<String> capabilities) {

  /** The capability that overrides all others. */
  static final String DENY = "deny";

  /** Where a path stops being literal. */
  private static final Pattern WILDCARD_OR_TEMPLATE = Pattern.compile("(?:^|/)\\+|\\{\\{");
  private static final Map<String, Set<String>> LEGACY_CAPABILITIES = Map.of(DENY, Set.of(DENY), "read",
      Set.of("read", "list"), "write", Set.of("create", "read", "update", "delete", "list"), "sudo",
      Set.of("create", "read", "update", "delete", "list", "sudo"));

  /** Matches a whole folder, and grants nothing. */
  static VaultRule below(String folder) {
    return new VaultRule(folder, true, false, Set.of());
  }

  /** Parses an HCL or JSON policy. Unparsable text yields one rule that may deny everything. */
  static List<VaultRule> parse(String policy) {
    try {
      List<VaultRule> rules = new ArrayList<>();
      for (Field field : VaultPolicyParser.parse(policy)) {
        if (field.key().equals("path")) {
          fields(field.value()).forEach(path -> rules.add(of(path.key(), fields(path.value()))));
        } else if (!field.key().equals("name")) {
          throw new IllegalArgumentException("not a path");
        }
      }
      return rules;
    } catch (IllegalArgumentException _) {
      // An escape sequence may spell the word, too.
      boolean mayDeny = policy.contains(DENY) || policy.contains("\\");
      return List.of(new VaultRule("", true, true, mayDeny ? Set.of(DENY) : Set.of()));
    }
  }

  private static VaultRule of(String rawPath, List<Field> fields) {
    Set<String> capabilities = new HashSet<>();
    boolean conditional = false;
    for (Field field : fields) {
      switch (field.key().toLowerCase(Locale.ROOT)) {
        case "capabilities" -> capabilities.addAll(texts(field.value()));
        case "policy" ->
          texts(field.value())
              .forEach(name -> capabilities.addAll(LEGACY_CAPABILITIES.getOrDefault(name, Set.of(DENY))));
        case "comment" -> {
          // Vault ignores it.
        }
        default -> conditional = true;
      }
    }
    // Vault strips one leading slash.
    String path = rawPath.startsWith("/") ? rawPath.substring(1) : rawPath;
    Matcher wildcard = WILDCARD_OR_TEMPLATE.matcher(path);
    if (wildcard.find()) {
      return new VaultRule(path.substring(0, wildcard.start()), true, true, capabilities);
    }
    boolean isPrefix = path.endsWith("*");
    return new VaultRule(isPrefix ? path.substring(0, path.length() - 1) : path, isPrefix, conditional, capabilities);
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

  /** The same rule under a condition that cannot be expressed here. */
  VaultRule asInexact() {
    return new VaultRule(path, isPrefix, true, capabilities);
  }

  /** Merges the capabilities of another rule for the same paths. */
  VaultRule merge(VaultRule other) {
    Set<String> both = new HashSet<>(capabilities);
    both.addAll(other.capabilities);
    return new VaultRule(path, isPrefix, inexact, both);
  }

  /** Whether this rule matches every path that {@code other} matches. */
  boolean covers(VaultRule other) {
    return isPrefix ? other.path.startsWith(path) : !other.isPrefix && path.equals(other.path);
  }

  /** Whether some path may match both rules. */
  boolean overlaps(VaultRule other) {
    return covers(other) || other.covers(this);
  }

  /** Whether Vault prefers this rule when both match a path. */
  boolean takesPrecedenceOver(VaultRule other) {
    return inexact || !isPrefix && other.isPrefix || isPrefix == other.isPrefix && path.length() > other.path.length();
  }

  @Override
  public String toString() {
    return path + (isPrefix ? "*" : "");
  }
}
