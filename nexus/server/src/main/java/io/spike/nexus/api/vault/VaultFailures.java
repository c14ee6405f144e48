package io.spike.nexus.api.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ErrorCause;
import io.spike.api.Reason;
import io.spike.api.wire.JsonOutput;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.tenant.Tenants;
import java.util.List;

/** Renders failures for Vault's clients, several of which match the exact wording. */
@SuppressWarnings("StaticAssignmentOfThrowable") // a Failure is immutable and has no stack trace
final class VaultFailures {

  /** Rendered as 405. */
  static final Failure UNSUPPORTED = Failure.badRequest("unsupported operation");
  /** Rendered as 405, with its message. */
  static final Failure WEBHOOK_READ_ONLY = Failure.badRequest(
      "the webhook is read-only: for a PushSecret, use a SecretStore with the Vault provider");
  /** Rendered as 413. */
  static final Failure TOO_LARGE = Failure.badRequest("put failed due to value being too large: the limit is 1 MiB");
  /** Rendered as 412: the client's position is ahead of this node or from another cluster. */
  static final Failure INDEX_NOT_REACHED = Failure.notReady(Reason.LAGGING, "required index state not present");
  /** Rendered as 404, with its message. */
  static final Failure NAMESPACE_NOT_FOUND = Failure.notFound("namespace not found");

  private static final String JSON = "application/json";
  private static final String CAS_MISMATCH = "check-and-set parameter did not match the current version";

  private VaultFailures() {}

  static HttpResponse render(Failure failure) {
    String message = failure.message() == null ? "internal error" : failure.message();
    if (failure == UNSUPPORTED || failure == WEBHOOK_READ_ONLY) {
      return errors(405, multiError(message));
    }
    if (failure == SecretService.CAS_REQUIRED) {
      return errors(400, "check-and-set parameter required for this call");
    }
    if (!failure.violations().isEmpty()) {
      return errors(400, multiError(failure.violations().toArray(String[]::new)));
    }
    if (failure == TOO_LARGE) {
      return errors(413, message);
    }
    if (failure == Failure.INVALID_TOKEN) {
      // Vault Agent logs in again only when it finds these words.
      return errors(403, multiError("permission denied", "invalid token"));
    }
    if (failure == INDEX_NOT_REACHED) {
      return errors(412, message);
    }
    return switch (failure.code()) {
      case ACCESS_UNAUTHORIZED -> errors(403, failure == Failure.NO_CREDENTIALS
          ? "permission denied"
          : multiError(failure.errorCause() == ErrorCause.EXPLAINED_DENIAL ? message : "permission denied"));
      case API_NOT_FOUND -> failure == NAMESPACE_NOT_FOUND || failure == Tenants.NOT_FOUND
          ? errors(404, "namespace not found")
          : failure == Tenants.NOT_CREATED
              ? errors(404, "namespace not found; check the name, or create the tenant with 'spike tenant create'")
              : errors(404);
      case ENTITY_EXISTS -> errors(400, CAS_MISMATCH);
      case TENANT_SUSPENDED ->
        errors(503, "API access to this namespace has been locked by an administrator: " + message);
      case TENANT_SEALED -> errors(503, "namespace is sealed");
      case TENANT_ERASED -> errors(404, "namespace not found");
      case POSITION_LOST -> errors(412, message);
      case STATE_NOT_READY ->
        errors(503, failure.reason() == Reason.SEALED ? "Vault is sealed: " + message : message);
      // Not 404, on which clients delete their copies. Vault has no error codes, so the message starts with ours.
      case SECRET_NOT_YET_VALID, SECRET_EXPIRED -> errors(403, failure.code().wire() + ": " + message);
      case TENANT_RATE_REACHED -> errors(429, message);
      case API_BAD_REQUEST, DATA_READ_FAILURE, VALUE_ERASED, ENTRY_REMOVED, TENANT_LIMIT_REACHED ->
        errors(400, message);
      case API_INTERNAL_ERROR, GEN_GENERAL_FAILURE -> errors(500, multiError("internal error"));
    };
  }

  /** Formats messages like a Go multierror. */
  static String multiError(String... messages) {
    return (messages.length == 1 ? "1 error" : messages.length + " errors") + " occurred:\n\t* "
        + String.join("\n\t* ", messages) + "\n\n";
  }

  static HttpResponse errors(int status, String... messages) {
    JsonOutput out = new JsonOutput().beginObject().name("errors").beginArray();
    List.of(messages).forEach(out::string);
    return new HttpResponse(status, JSON, out.endArray().endObject().finish(), null);
  }

  /** A failure with a status that no native error code has; the message is audited. */
  static HttpResponse error(int status, String code, String message) {
    return errors(status, message).withError(code, new String(message.getBytes(UTF_8), UTF_8));
  }
}
