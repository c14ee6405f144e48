package io.spike.cli.tenant;

import io.spike.api.PutPolicyRequest;
import io.spike.api.TenantRequest;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.io.TextFile;
import io.spike.cli.io.YamlFile;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A tenant template: YAML or JSON with optional {@code class}, {@code labels}, {@code limits} and {@code policies}.
 * Every {@code {tenant}} is replaced by the tenant's name.
 */
record TenantTemplate(TenantRequest request) {

  /** The built-in templates. */
  static final List<String> BUILT_IN = List.of("enterprise", "kubernetes-as-a-service", "software-as-a-service");

  private static final Set<String> FIELDS = Set.of("class", "labels", "limits", "policies");
  private static final String TENANT_PLACEHOLDER = "{tenant}";

  /** For one tenant; {@code source} is a file or, if there is none, the name of a shipped template. */
  static TenantTemplate read(Path base, String source, String tenant) throws CommandException {
    String text = readTemplateText(base.resolve(source), source).replace(TENANT_PLACEHOLDER, tenant);
    List<YamlFile.Mapping> documents = YamlFile.mappings(source, text, "a template");
    if (documents.size() > 1)
      throw CommandException.usage(source + ": a template must be one document, not " + documents.size() + ".");
    Map<?, ?> fields = documents.getFirst().fields();
    for (Object field : fields.keySet()) {
      if (!FIELDS.contains(String.valueOf(field)))
        throw CommandException
            .usage(source + ": unknown field '" + field + "'; a template has class, labels, limits and policies.");
    }
    Map<String, String> labels = new TreeMap<>();
    map(source, fields, "labels").forEach((name, value) -> labels.put(name.toString(), String.valueOf(value)));
    Map<String, Long> limits = new TreeMap<>();
    for (Map.Entry<?, ?> limit : map(source, fields, "limits").entrySet()) {
      String name = limit.getKey().toString();
      limits.put(name, TenantArguments.parseLimit(name, String.valueOf(limit.getValue())));
    }
    Object tenantClass = fields.get("class");
    return new TenantTemplate(new TenantRequest(tenant, tenantClass == null ? null : tenantClass.toString(),
        labels, limits, null, "", policies(source, fields.get("policies"))));
  }

  /** This template, overridden by {@code flags}. */
  TenantRequest overriddenBy(TenantRequest flags) {
    Map<String, Long> limits = new TreeMap<>(request.limits());
    limits.putAll(flags.limits());
    return new TenantRequest(request.name(),
        flags.tenantClass() == null ? request.tenantClass() : flags.tenantClass(),
        flags.labels() == null ? request.labels() : flags.labels(), limits, flags.closedToOperator(), "",
        request.policies());
  }

  private static String readTemplateText(Path file, String source) throws CommandException {
    try {
      if (Files.exists(file))
        return TextFile.read(file, source);
      if (!BUILT_IN.contains(source))
        throw CommandException.usage("template '" + source + "' not found; use a file or one of "
            + String.join(", ", BUILT_IN) + ".");
      try (InputStream in = Objects.requireNonNull(TenantTemplate.class.getResourceAsStream(source + ".yaml"))) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      throw CommandException.usage("template " + source + " cannot be read: " + e.getMessage() + ".");
    }
  }

  private static Map<?, ?> map(String source, Map<?, ?> fields, String field) throws CommandException {
    Object value = fields.get(field);
    if (value == null)
      return Map.of();
    if (value instanceof Map<?, ?> map)
      return map;
    throw CommandException.usage(source + ": " + field + " must be a map.");
  }

  private static List<PutPolicyRequest> policies(String source, @Nullable Object value)
      throws CommandException {
    List<PutPolicyRequest> policies = new ArrayList<>();
    if (value == null)
      return policies;
    if (!(value instanceof List<?> list))
      throw CommandException.usage(source + ": policies must be a list.");
    for (Object each : list) {
      if (!(each instanceof Map<?, ?> fields))
        throw CommandException.usage(source + ": a policy must be a map of fields.");
      policies.add(PolicyFields.parsePolicy(source, fields));
    }
    return policies;
  }
}
