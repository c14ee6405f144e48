package io.spike.cli.importing;

import io.spike.cli.importing.acl.AclRule;
import io.spike.cli.importing.acl.VaultRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the templates in Vault's policies yield for some logins of one role.
 *
 * @param entity null for the logins that Vault has not seen: their entity will have no metadata, and a random name and ID that
 *     no path has yet
 * @param variables the known values of the role's variables
 * @param keepsVariables whether the others stay variables, or count as unknown
 */
record TemplateValues(VaultRole role, VaultIdentities.@Nullable Entity entity, Map<String, String> variables,
    boolean keepsVariables) {
  private static final Pattern ALIAS = Pattern.compile("identity\\.entity\\.aliases\\.([^.]+)\\.(.+)");
  private static final Pattern VARIABLE = Pattern.compile("\\{\\{(\\w+)}}");
  private static final String ENTITY = "identity.entity.";

  List<AclRule> resolve(List<VaultRule> rules) {
    return rules.stream().flatMap(rule -> rule.resolve(this::valueOf).stream()).toList();
  }

  /** The role's variables that remain in these rules. */
  Set<String> variablesIn(List<VaultRule> rules) {
    List<AclRule> resolved = resolve(rules);
    return role.ids().variables().stream()
        .filter(name -> resolved.stream().anyMatch(rule -> rule.glob().toString().contains(RoleIds.reference(name))))
        .collect(Collectors.toSet());
  }

  private Optional<String> valueOf(String template) {
    Matcher alias = ALIAS.matcher(template);
    if (alias.matches())
      return ofAlias(alias.group(1), alias.group(2));
    return template.startsWith(ENTITY)
        ? Optional.ofNullable(entity).flatMap(known -> field(known.fields(), template.substring(ENTITY.length())))
        : Optional.of(VaultRule.UNKNOWN);
  }

  private Optional<String> ofAlias(String accessor, String field) {
    boolean isOwn = accessor.equals(role.method().accessor());
    String value = isOwn ? role.aliasFields().get(field) : null;
    if (value != null)
      return Optional.of(role.ids().variables().isEmpty() ? literal(value) : fill(value));
    Optional<VaultFields> alias = Optional.ofNullable(entity).flatMap(known -> known.aliasAt(accessor));
    // Each login replaces an alias's metadata.
    boolean isUnknown = field.startsWith("metadata.")
        ? isOwn || alias.isPresent()
        : isOwn && alias.isEmpty() && field.equals("name");
    return isUnknown ? Optional.of(VaultRule.UNKNOWN) : alias.flatMap(fields -> field(fields, field));
  }

  private String fill(String value) {
    return VARIABLE.matcher(value)
        .replaceAll(variable -> Matcher.quoteReplacement(Optional.ofNullable(variables.get(variable.group(1)))
            .map(TemplateValues::literal).orElse(keepsVariables ? variable.group() : VaultRule.UNKNOWN)));
  }

  private static Optional<String> field(VaultFields fields, String path) {
    String[] parts = path.split("\\.", 2);
    return Optional.of(parts.length == 1 ? fields.text(path) : fields.object(parts[0]).text(parts[1]))
        .filter(text -> !text.isEmpty()).map(TemplateValues::literal);
  }

  /** Vault's releases differ in what a wildcard in a value means. */
  private static String literal(String value) {
    return value.matches("(?s)/.*|.*[*{}].*|(.*/)?\\+.*") ? VaultRule.UNKNOWN : value;
  }
}
