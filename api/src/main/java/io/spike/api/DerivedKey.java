package io.spike.api;

import io.spike.api.secret.Validation;
import io.spike.api.text.Template;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A key that the rotation controller fills from a template, such as a connection string.
 *
 * @param path the secret that has the key, relative to the rule's tenant; empty for the rule's own secret
 * @param key its name
 * @param template text in which a key of the rule and {@code |url} or {@code |raw}, in double braces, stand for that
 *     key's value with or without percent-encoding
 */
@Json(required = "key")
public record DerivedKey(@OmitEmpty String path, String key, String template) {
  private static final int MAX_TEMPLATE_LENGTH = 1024;
  private static final Pattern TENANT_ROOT = Pattern.compile("^tenants/[^/]+/");

  /** The prefix of all paths in a secret's tenant. */
  public static String tenantRoot(String secretPath) {
    Matcher root = TENANT_ROOT.matcher(secretPath);
    return root.find() ? root.group() : "";
  }

  public String fullPath(String rulePath) {
    return path.isEmpty() ? rulePath : tenantRoot(rulePath) + path;
  }

  public boolean hasDestinationOf(DerivedKey other) {
    return path.equals(other.path) && key.equals(other.key);
  }

  /** The keys that the template refers to. */
  public List<String> sourceKeys() {
    return Template.parse(template).names();
  }

  /** False if it only has the user's name. */
  public boolean isSecret(RotationRule rule) {
    return rule.target().isEmpty() || !Set.copyOf(sourceKeys()).equals(Set.of(rule.userKey()));
  }

  public String render(UnaryOperator<String> valueOfKey) {
    return Template.parse(template).render(valueOfKey::apply);
  }

  /** Never quotes the template, in which someone may have left a password. */
  @Nullable
  String validationError(RotationRule rule) {
    if (key.length() > RotationRule.MAX_KEY_LENGTH || Validation.keyName(key) != null)
      return "a derived key must be a valid key name of at most " + RotationRule.MAX_KEY_LENGTH + " characters";
    String subject = "the template of " + key;
    if (template.length() > MAX_TEMPLATE_LENGTH)
      return subject + " is longer than " + MAX_TEMPLATE_LENGTH + " characters";
    if (!hasOnlyUrlAndRawReferences())
      return subject + " must state each value's encoding: write {{KEY|url}} in a URL, and {{KEY|raw}} elsewhere";
    // Every writer of the secret controls its other keys, and could send the password to another host with them.
    if (!rule.credentialKeys().containsAll(sourceKeys()))
      return subject + " can refer only to " + String.join(", ", rule.credentialKeys())
          + "; write everything else as text";
    if (sourceKeys().isEmpty())
      return subject + " must contain a key of the rule, such as {{" + rule.keys().getFirst() + "|url}}";
    return path.isEmpty() && rule.credentialKeys().contains(key) ? key + " cannot be both rotated and derived" : null;
  }

  /** Controllers of earlier releases know neither the other encodings nor escaped braces. */
  private boolean hasOnlyUrlAndRawReferences() {
    try {
      Template parsed = Template.parse(template);
      return !template.contains("{{{{") && !parsed.uses(Template.Encoding.JSON) && !parsed.uses(Template.Encoding.YAML);
    } catch (IllegalArgumentException ignored) {
      return false;
    }
  }
}
