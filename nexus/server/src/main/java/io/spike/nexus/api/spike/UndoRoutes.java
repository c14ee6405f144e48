package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.AsOf;
import io.spike.api.UndoPlanRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.nexus.secret.UndoService;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The HTTP route that plans an undo. */
public final class UndoRoutes {

  private UndoRoutes() {}

  public static List<SpikeRoute<?>> of(UndoService undo) {
    return List.of(route(SecretEndpoints.PLAN_UNDO, undo::plan).authorizedOn(ReservedPaths.SECRETS)
        .auditedAs(UndoPlanRequest::prefix).validatedBy(UndoRoutes::validationError));
  }

  private static @Nullable String validationError(UndoPlanRequest request) {
    if (!request.prefix().isEmpty() && !request.prefix().endsWith("/")) {
      return "prefix must end with a slash";
    }
    if (request.deletions() && (request.overwrite() || !request.until().isEmpty() || !request.actor().isEmpty())) {
      return "until, actor and overwrite cannot be used with deletions";
    }
    if (!request.deletions() && request.to().isEmpty()) {
      return "to is required for a rollback";
    }
    String error = momentError("to", request.to());
    return error != null ? error : momentError("until", request.until());
  }

  private static @Nullable String momentError(String field, String text) {
    try {
      if (!text.isEmpty()) {
        AsOf.parse(text);
      }
      return null;
    } catch (IllegalArgumentException e) {
      return field + ": " + e.getMessage();
    }
  }
}
