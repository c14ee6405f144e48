package io.spike.nexus.reference;

import static io.spike.nexus.reference.Declarations.child;
import static java.util.stream.Collectors.joining;

import io.spike.api.ErrorCode;
import io.spike.api.endpoint.Endpoint;
import io.spike.nexus.reference.Declarations.Declared;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Renders {@code docs/reference/api.md}. */
final class ApiPage {

  private static final List<String> FIRST_GROUPS = List.of("Secret", "Policy", "Cipher", "Tenant", "Audit");
  private static final String INTRODUCTION = """
      <!-- Generated from io.spike.api.endpoint by OpenApiTest. Do not edit. -->
      # HTTP API reference

      This page lists the SPIKE-compatible and native endpoints of a Nexus node. [openapi.yaml](../../api/src/main/resources/openapi.yaml) has the type
      and description of every field. The Vault-compatible API has [its own page](../guides/vault.md).

      On the API port, requests use mutual TLS, and the caller is the SPIFFE ID in its X.509-SVID. The token listener serves the same
      endpoints, and also accepts `Authorization: Bearer TOKEN`.

      | Request header | Meaning |
      |---|---|
      | `X-Spike-Request-Id` | Identifies the request in audit records. A write that is retried with the same ID takes effect once. |
      | `X-Spike-Consistency` | For reads: `linearizable` (default), `local` or `at-least=<position>`. |
      | `X-Spike-Unless-Managed` | For writes to a secret: with `true`, respond with 409 if a rotation rule manages any of its keys. |
      | `X-Spike-As-Of` | For reads that support it: a log position or an RFC 3339 time. |

      In the tables, required request fields are bold. A scoped pilot or auditor is limited to its tenant or to a scope within it. The description
      says where an endpoint restricts its callers further.
      """;

  private final Declarations declarations;

  ApiPage(Declarations declarations) {
    this.declarations = declarations;
  }

  String render() {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    String group = "";
    for (Declared each : declarations.endpoints().stream().sorted(Comparator.comparingInt(ApiPage::rank)).toList()) {
      if (!each.group().equals(group)) {
        group = each.group();
        page.append(
            "\n## " + group + " endpoints\n\n| Endpoint | Description | Fields | Allowed for |\n|---|---|---|---|\n");
      }
      Endpoint<?, ?> endpoint = each.endpoint();
      page.append("| `%s` | %s | In: %s<br>Out: %s | %s |\n".formatted(endpoint, each.javadoc(),
          fields(endpoint.requestType(), true), fields(endpoint.responseType(), false), each.callers()));
    }
    page.append(
        """

            ## Errors

            An error response has the code in the JSON field `err` and an explanation in the `X-Spike-Message` header. With status 503,
            `X-Spike-Reason` says why the node is not ready. `X-Spike-Cause` distinguishes errors that share a code, such as
            `invalid-token` and `unknown-route`; the OpenAPI document lists its values. Programs must not depend on the message.

            | Status | Codes |
            |---|---|
            """);
    Arrays.stream(ErrorCode.values()).map(ErrorCode::status).distinct().sorted()
        .forEach(status -> page.append("| " + status + " | " + Arrays.stream(ErrorCode.values())
            .filter(code -> code.status() == status).map(code -> "`" + code.wire() + "`").collect(joining(", "))
            + " |\n"));
    return page.toString();
  }

  private static int rank(Declared declared) {
    return FIRST_GROUPS.contains(declared.group()) ? FIRST_GROUPS.indexOf(declared.group()) : FIRST_GROUPS.size();
  }

  private String fields(Class<?> type, boolean request) {
    if (type == byte[].class)
      return "binary";
    if (type == String.class)
      return "text";
    Map<String, Object> schema = child(declarations.schemas(),
        Declarations.schemaName(type.isSealed() ? type.getPermittedSubclasses()[0] : type));
    List<?> required = request ? (List<?>) schema.getOrDefault("required", List.of()) : List.of();
    String fields = child(schema, "properties").keySet().stream().filter(name -> !name.equals("err"))
        .map(name -> (required.contains(name) ? "**`%s`**" : "`%s`").formatted(name)).collect(joining(", "));
    return fields.isEmpty() ? "none" : fields;
  }
}
