package io.spike.nexus.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.PolicyAnswer;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.nexus.access.AllowedCallers;
import io.spike.nexus.access.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** All endpoints and message schemas, with the Javadoc that the annotation processor extracted. */
public record Declarations(List<Declared> endpoints, Map<String, Object> schemas) {

  /**
   * One endpoint constant.
   *
   * @param group the name of its class without {@code Endpoints}
   */
  public record Declared(String group, String constant, Endpoint<?, ?> endpoint, String javadoc) {

    String summary() {
      return javadoc.split("\\.( |$)", 2)[0];
    }

    String description() {
      return javadoc.split("\\.( |$)", 2)[1];
    }

    Operation operation() {
      return Operation.findByAuditName(endpoint.operation()).orElseThrow();
    }

    String callers() {
      if (endpoint.equals(PolicyEndpoints.PUT_TENANT_POLICY) || endpoint.equals(PolicyEndpoints.DELETE_TENANT_POLICY))
        return "superuser";
      if (endpoint.equals(PolicyEndpoints.LIST_TENANT_POLICIES))
        return "superuser, the tenant's pilot";
      return AllowedCallers.of(operation());
    }
  }

  public static Declarations load() throws IOException, ReflectiveOperationException {
    Map<String, Object> document;
    try (InputStream in = Endpoint.class.getResourceAsStream("/io/spike/api/wire/schemas.json")) {
      document = parse(new String(Objects.requireNonNull(in).readAllBytes(), UTF_8));
    }
    List<Declared> endpoints = new ArrayList<>();
    Map<String, Object> groups = child(document, "endpoints");
    for (String name : groups.keySet()) {
      Class<?> group = Class.forName(name);
      for (Map.Entry<String, Object> constant : child(groups, name).entrySet()) {
        String javadoc = constant.getValue().toString();
        if (!javadoc.endsWith("."))
          throw new IllegalStateException(name + "." + constant.getKey() + " needs Javadoc that ends with a period");
        endpoints.add(new Declared(group.getSimpleName().replace("Endpoints", ""), constant.getKey(),
            (Endpoint<?, ?>) group.getField(constant.getKey()).get(null), javadoc));
      }
    }
    // Released constants for the routes of BLOCK and UNBLOCK.
    endpoints.removeIf(declared -> List.of("BLOCK_LOGIN", "UNBLOCK_LOGIN").contains(declared.constant()));
    return new Declarations(endpoints, child(document, "schemas"));
  }

  /** The name of the schema of a message type. A {@link PolicyAnswer} has its policy's fields inline. */
  static String schemaName(Class<?> type) {
    return type == PolicyAnswer.class
        ? "PolicyDetails"
        : type.getName().substring(type.getPackageName().length() + 1).replace("$", "");
  }

  @SuppressWarnings("unchecked")
  static Map<String, Object> parse(String yaml) {
    return (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(yaml);
  }

  @SuppressWarnings("unchecked")
  static Map<String, Object> child(Map<String, Object> parent, String key) {
    return (Map<String, Object>) Objects.requireNonNull(parent.get(key), key);
  }
}
