package io.spike.nexus.reference;

import static io.spike.nexus.reference.Declarations.child;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.spike.api.BuildVersion;
import io.spike.api.EmptyAnswer;
import io.spike.api.Routes;
import io.spike.api.endpoint.Endpoint;
import io.spike.nexus.reference.Declarations.Declared;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** Adds the paths and schemas to {@code openapi-base.yaml}. */
final class OpenApiDocument {

  private static final String SCHEMAS = "#/components/schemas/";
  private static final String REFINEMENTS = "x-refinements";
  /** OpenAPI has one operation per path and method, so endpoints that differ only by action share an ID. */
  private static final Map<String, String> SHARED_IDS = Map.of("PUT_SECRET", "secrets", "PUT_POLICY", "policies",
      "CREATE_TENANT", "tenants", "BREAK_GLASS", "tenantGrants", "UPDATE_SCOPE", "tenantParts", "HOLD_TENANT_KEY",
      "tenantKey", "ADD_MEMBER", "changeMembers", "PUT_ISSUER", "issuers");

  private final Declarations declarations;
  private final Map<String, Object> usedSchemas = new TreeMap<>();

  OpenApiDocument(Declarations declarations) {
    this.declarations = declarations;
  }

  String render() throws IOException {
    Map<String, Object> document;
    try (InputStream in = OpenApiDocument.class.getResourceAsStream("/openapi-base.yaml")) {
      document = Declarations.parse(new String(Objects.requireNonNull(in).readAllBytes(), UTF_8));
    }
    child(document, "info").put("version", BuildVersion.CURRENT);
    Map<String, Object> paths = new TreeMap<>();
    by(declarations.endpoints(), Endpoint::path).forEach((path, atPath) -> {
      Map<String, Object> methods = object();
      by(atPath, Endpoint::method).forEach((method, all) -> methods.put(method.toLowerCase(Locale.ROOT), entry(all)));
      paths.put(path, methods);
    });
    document.put("paths", paths);
    Map<String, Object> refinements = child(document, REFINEMENTS);
    for (String field : refinements.keySet()) {
      String[] name = field.split("\\.", 2);
      child(child(child(usedSchemas, name[0]), "properties"), name[1]).putAll(child(refinements, field));
    }
    document.remove(REFINEMENTS);
    child(child(document, "components"), "schemas").putAll(usedSchemas);
    return "# Generated from io.spike.api.endpoint by OpenApiTest. Do not edit.\n"
        + new Dump(DumpSettings.builder().setDefaultFlowStyle(FlowStyle.AUTO).setWidth(400).setIndicatorIndent(2)
            .setIndentWithIndicator(true).setDereferenceAliases(true).build()).dumpToString(document);
  }

  private Map<String, Object> entry(List<Declared> all) {
    Declared first = all.getFirst();
    Map<String, Object> entry = object("operationId", SHARED_IDS.getOrDefault(first.constant(), camelCase(first)),
        "tags", List.of(first.group()),
        "summary", first.summary() + (all.stream().map(each -> each.endpoint().action()).distinct().count() > 1
            ? ", or another action"
            : ""),
        "description", all.size() == 1
            ? (first.description() + " " + access(first)).strip()
            : all.stream().map(each -> "- " + selector(each.endpoint()) + ": " + each.javadoc() + " " + access(each))
                .collect(joining("\n")),
        "parameters", parameters(all));
    if (first.endpoint().hasBody()) {
      entry.put("requestBody",
          object("required", true, "content", content(all, Endpoint::requestContentType, Endpoint::requestType)));
    }
    Map<String, Object> content = content(all, Endpoint::responseContentType, Endpoint::responseType);
    Map<String, Object> headers = object();
    for (String header : List.of("Request-Id", "Node", "Leader", "Members", "Position")) {
      headers.put("X-Spike-" + header, reference("headers", header.replace("-", "")));
    }
    Map<String, Object> responses = object("200",
        object("description", "Success", "headers", headers, "content", content));
    if (first.endpoint().path().equals(Routes.HEALTH)) {
      List.of("429", "501", "503")
          .forEach(status -> responses.put(status, object("description", "Not the active leader", "content", content)));
    }
    responses.put("default", reference("responses", "Error"));
    entry.put("responses", responses);
    return entry;
  }

  private static String access(Declared declared) {
    return "Allowed for: " + declared.callers() + ". Audit operation: `" + declared.endpoint().operation() + "`.";
  }

  private static String selector(Endpoint<?, ?> endpoint) {
    if (!endpoint.action().isEmpty())
      return "`action=" + endpoint.action() + "`";
    return endpoint.requestType() == byte[].class ? "Binary body" : "Default";
  }

  private List<Object> parameters(List<Declared> all) {
    List<Object> parameters = new ArrayList<>();
    List<String> actions = all.stream().map(each -> each.endpoint().action()).filter(name -> !name.isEmpty()).toList();
    if (!actions.isEmpty())
      parameters.add(query(Routes.ACTION, actions.size() == all.size(), object("type", "string", "enum", actions)));
    Endpoint<?, ?> first = all.getFirst().endpoint();
    if (first.hasQueryParameters()) {
      child(child(declarations.schemas(), Declarations.schemaName(first.requestType())), "properties")
          .forEach((name, schema) -> parameters.add(query(name, false, schema)));
    }
    parameters.add(reference("parameters", "RequestId"));
    if (all.stream().anyMatch(each -> each.operation().supportsAsOf()))
      parameters.add(reference("parameters", "AsOf"));
    if (first.hasBody() && all.stream().anyMatch(each -> each.endpoint().isReadOnly()))
      parameters.add(reference("parameters", "Consistency"));
    return parameters;
  }

  private static Map<String, Object> query(String name, boolean required, Object schema) {
    return object("name", name, "in", "query", "required", required, "schema", schema);
  }

  private Map<String, Object> content(List<Declared> all, Function<Endpoint<?, ?>, String> contentType,
      Function<Endpoint<?, ?>, Class<?>> type) {
    Map<String, Object> content = object();
    by(all, contentType).forEach((name, some) -> content.put(name.split(";", -1)[0],
        object("schema", anyOf(some.stream().<Class<?>>map(each -> type.apply(each.endpoint())).toList()))));
    return content;
  }

  private Object anyOf(List<Class<?>> types) {
    List<Object> schemas = types.stream().distinct().map(this::schema).toList();
    return schemas.size() == 1 ? schemas.getFirst() : object("anyOf", schemas);
  }

  private Object schema(Class<?> type) {
    if (type == byte[].class)
      return object("type", "string", "format", "binary");
    if (type == String.class)
      return object("type", "string");
    if (type.isSealed())
      return anyOf(Arrays.asList(type.getPermittedSubclasses()));
    if (type == EmptyAnswer.class)
      return object("type", "object");
    use(Declarations.schemaName(type));
    return reference("schemas", Declarations.schemaName(type));
  }

  /** Includes a schema and those that it refers to. */
  private void use(String name) {
    Map<String, Object> schema = child(declarations.schemas(), name);
    if (usedSchemas.putIfAbsent(name, schema) == null)
      Pattern.compile(SCHEMAS + "(\\w+)").matcher(schema.toString()).results().forEach(each -> use(each.group(1)));
  }

  private static String camelCase(Declared declared) {
    return Pattern.compile("_(.)").matcher(declared.constant().toLowerCase(Locale.ROOT))
        .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
  }

  private static Map<String, List<Declared>> by(List<Declared> all, Function<Endpoint<?, ?>, String> key) {
    return all.stream().collect(groupingBy(each -> key.apply(each.endpoint()), LinkedHashMap::new, toList()));
  }

  private static Map<String, Object> reference(String section, String name) {
    return object("$ref", "#/components/" + section + "/" + name);
  }

  private static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return object;
  }
}
