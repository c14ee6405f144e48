package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.CompareRequest;
import io.spike.api.CopyPlanRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.copy.CallerReads;
import io.spike.nexus.copy.Comparison;
import io.spike.nexus.copy.CopyPlanner;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The HTTP routes that compare secrets and plan copies. They record the reads that they make, and no path of their own. */
public final class CopyRoutes {

  /** Starts the reads of a request. */
  public interface ReadsFactory {
    CallerReads start(Call call) throws Exception;
  }

  private CopyRoutes() {}

  public static List<SpikeRoute<?>> of(ReadsFactory reads) {
    return List.of(
        route(SecretEndpoints.COMPARE, (call, request) -> new Comparison(reads.start(call), request).run())
            .authorizedOn(ReservedPaths.SECRETS).validatedBy(CopyRoutes::comparisonError),
        route(SecretEndpoints.PLAN_COPY, (call, request) -> {
          if (call.mode().asOf() != null) {
            throw Failure.badRequest("a copy is planned on the current state; name an earlier version instead");
          }
          return new CopyPlanner(reads.start(call), request).run();
        }).authorizedOn(ReservedPaths.SECRETS).validatedBy(CopyRoutes::planError));
  }

  private static @Nullable String comparisonError(CompareRequest request) {
    String source = request.source();
    String destination = request.destination();
    if (!List.of(0, 2).containsAll(List.of(request.after().size(), request.versions().size()))
        || request.versions().stream().anyMatch(version -> version < 1)) {
      return "versions must be two version numbers, and after must be the 'next' value from a previous response";
    }
    if (!request.versions().isEmpty()) {
      return pathError(source, destination);
    }
    if (source.endsWith("/") != destination.endsWith("/")) {
      return "name two folders that end with a slash, or two secrets";
    }
    if (!source.endsWith("/")) {
      return source.equals(destination) ? "name another secret" : pathError(source, destination);
    }
    return source.startsWith(destination) || destination.startsWith(source)
        ? "name two folders of which neither contains the other"
        : pathError(source + "-", destination + "-");
  }

  private static @Nullable String planError(CopyPlanRequest request) {
    if (request.copies().isEmpty() || request.copies().size() > CopyPlanRequest.MAX_COPIES) {
      return "copies must have 1 to " + CopyPlanRequest.MAX_COPIES + " entries";
    }
    for (CopyPlanRequest.Copy copy : request.copies()) {
      if (copy.source().equals(copy.destination())) {
        return "the destination is the same as the source";
      }
      if (copy.version() < 0 || (request.move() && (copy.version() != 0 || !copy.keys().isEmpty()))) {
        return "version must be positive, and a move names neither a version nor keys";
      }
      String error = pathError(copy.source(), copy.destination());
      if (error != null) {
        return error;
      }
    }
    return null;
  }

  private static @Nullable String pathError(String source, String destination) {
    return Stream.of(source, destination).map(SecretPaths::validationError).filter(Objects::nonNull).findFirst()
        .orElse(null);
  }
}
