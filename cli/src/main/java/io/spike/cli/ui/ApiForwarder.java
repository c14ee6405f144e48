package io.spike.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.spike.api.AsOf;
import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Limits;
import io.spike.api.Reason;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.EmptyCodecs;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.console.ConsoleSite.Response;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the web console's API requests from {@code spike ui} to the cluster. The client adds the credential, and fails
 * over between nodes.
 */
final class ApiForwarder {

  /** Only what the console calls, so that a stolen session cannot fetch a backup or the recovery shards. */
  private static final List<Endpoint<?, ?>> ENDPOINTS = List.of(AuthEndpoints.WHOAMI, OperatorEndpoints.CLUSTER,
      OperatorEndpoints.MEMBERS, SecretEndpoints.SECRET_NAMES, SecretEndpoints.SEARCH_SECRETS,
      SecretEndpoints.SECRET_KEYS, SecretEndpoints.COMPARE, SecretEndpoints.PLAN_COPY, SecretEndpoints.PARSE_ENV,
      SecretEndpoints.SECRET_DETAILS, SecretEndpoints.READ_JSON, SecretEndpoints.WRITE_JSON,
      SecretEndpoints.WRITE_SECRET, SecretEndpoints.READ_METADATA, SecretEndpoints.READ_TYPED,
      SecretEndpoints.WRITE_TYPED, SecretEndpoints.WRITE_METADATA, SecretEndpoints.DELETE_VERSIONS,
      SecretEndpoints.UNDELETE_VERSIONS, SecretEndpoints.PLAN_UNDO, RotationEndpoints.ROTATE_SECRET,
      RotationEndpoints.ROTATION_HOLDERS,
      RotationEndpoints.LIST_ROTATIONS, RotationEndpoints.SET_ROTATION, RotationEndpoints.ROTATION_COPIES,
      RotationEndpoints.REVOCATION_IMPACT, RotationEndpoints.PLAN_ROTATIONS,
      AuthEndpoints.CAPABILITIES, AuthEndpoints.LIST_ISSUERS, AuthEndpoints.REVOKE_TOKEN,
      AuthEndpoints.BLOCK, AuthEndpoints.UNBLOCK, AuthEndpoints.BLOCK_ID, PolicyEndpoints.LIST_TENANT_POLICIES,
      PolicyEndpoints.LIST_POLICIES, PolicyEndpoints.GET_POLICY,
      PolicyEndpoints.PUT_POLICY, PolicyEndpoints.DELETE_POLICY, PolicyEndpoints.POLICY_HISTORY, PolicyEndpoints.LINT,
      PolicyEndpoints.SIMULATE_POLICIES, PolicyEndpoints.EXPLAIN, AuditEndpoints.AUDIT_QUERY,
      AuditEndpoints.AUDIT_USES, AuditEndpoints.AUDIT_WHO_CAN, AuditEndpoints.AUDIT_WHY, AuditEndpoints.AUDIT_PROVE,
      AuditEndpoints.AUDIT_SPAN, IncidentEndpoints.LIST_INCIDENTS, IncidentEndpoints.OPEN_INCIDENT,
      IncidentEndpoints.GET_INCIDENT, IncidentEndpoints.RESOLVE_INCIDENT, IncidentEndpoints.CLOSE_INCIDENT,
      IncidentEndpoints.DISCARD_INCIDENT, IncidentEndpoints.PREVIEW_MARKS, IncidentEndpoints.PLAN_MARKS,
      IncidentEndpoints.REPORT_INCIDENT, AuditEndpoints.UPDATE_NON_SECRET_KEYS,
      PolicyEndpoints.GRANT_ACCESS, PolicyEndpoints.GRANT_LIMITED_ACCESS, PolicyEndpoints.START_ACCESS,
      PolicyEndpoints.LIST_OWN_ON_DEMAND, PolicyEndpoints.REVOKE_ACCESS, PolicyEndpoints.LIST_ACCESS,
      PolicyEndpoints.RESOLVE_SUBJECT, IncidentEndpoints.PLAN_REWRITE,
      TenantEndpoints.LIST_TENANTS, TenantEndpoints.GET_TENANT);

  private final SpikeClient client;

  ApiForwarder(SpikeClient client) {
    this.client = client;
  }

  Response forward(HttpExchange exchange) throws IOException {
    String target = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    Endpoint<?, ?> endpoint = ENDPOINTS.stream().filter(each -> each.toString().equals(target)).findFirst()
        .orElse(null);
    if (endpoint == null)
      return failure(ErrorCode.API_BAD_REQUEST, "'spike ui' forwards only the endpoints that the console uses");
    byte[] body = exchange.getRequestBody().readNBytes(Limits.MAX_BODY_BYTES + 1);
    try {
      if (body.length > Limits.MAX_BODY_BYTES)
        return failure(ErrorCode.API_BAD_REQUEST, "the request is larger than " + Limits.MAX_BODY_BYTES + " bytes");
      String asOf = exchange.getRequestHeaders().getFirst(Headers.AS_OF);
      CallOptions options = client.options().withAsOf(asOf == null ? null : AsOf.parse(asOf));
      // The console repeats a write whose response was lost with the same ID.
      String requestId = exchange.getRequestHeaders().getFirst(Headers.REQUEST_ID);
      return call(client.with(requestId == null ? options : options.withRequestId(requestId)), endpoint, body);
    } catch (BadMessageException | IllegalArgumentException e) {
      return failure(ErrorCode.API_BAD_REQUEST, String.valueOf(e.getMessage()));
    } catch (SpikeException e) {
      return failure(e);
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  private static <Q, R> Response call(SpikeClient client, Endpoint<Q, R> endpoint, byte[] body)
      throws BadMessageException, IOException {
    Q request = endpoint.requestCodec().decode(endpoint.hasBody() ? body : EmptyCodecs.request());
    R response = null;
    try {
      response = client.call(endpoint, request);
      return Response.of(200, endpoint.responseContentType(), endpoint.responseCodec().encode(response));
    } finally {
      wipe(request);
      wipe(response);
    }
  }

  private static void wipe(@Nullable Object message) throws IOException {
    try {
      if (message instanceof AutoCloseable secret)
        secret.close();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  static Response failure(ErrorCode code, String message) {
    return failure(code.status(), code, message, new HashMap<>(Map.of(Headers.CAUSE, ErrorCause.OTHER.wire())));
  }

  static Response invalidToken(String message) {
    ErrorCode code = ErrorCode.ACCESS_UNAUTHORIZED;
    return failure(code.status(), code, message, new HashMap<>(Map.of(Headers.CAUSE, ErrorCause.INVALID_TOKEN.wire())));
  }

  /** Restores what the server sent, so that the console cannot tell the proxy from a node. */
  private static Response failure(SpikeException e) {
    Map<String, String> headers = new HashMap<>(
        Map.of(Headers.REQUEST_ID, e.requestId(), Headers.CAUSE, e.errorCause().wire()));
    Reason reason = e.reason();
    if (reason != null)
      headers.put(Headers.REASON, reason.wire());
    if (e.status() == 0)
      return failure(503, ErrorCode.STATE_NOT_READY, String.valueOf(e.getMessage()), headers);
    String message = e.invalidToken()
        ? "invalid token; run 'spike login', then 'spike ui' again"
        : String.valueOf(e.getMessage()).replaceFirst("^.*? responded: ", "");
    return failure(e.status(), e.code(), message, headers);
  }

  private static Response failure(int status, ErrorCode code, String message, Map<String, String> headers) {
    headers.put("Content-Type", "application/json");
    headers.put(Headers.MESSAGE, Headers.printable(message));
    return new Response(status, headers, ("{\"err\":\"" + code.wire() + "\"}").getBytes(UTF_8));
  }
}
